package main

import (
	"context"
	"errors"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// probeInterval is the time between two puts after the leader was killed. Puts that a node has forwarded to the killed leader
// wait for long, so later ones do not wait for them.
const probeInterval = 10 * time.Millisecond

// failover kills the leader's process. The latency of this run is the time until the cluster has accepted a put again.
func (run *load) failover(client *clientv3.Client, leader int) error {
	probing, cancel := context.WithTimeout(context.Background(), run.deadline)
	defer cancel()
	accepted := make(chan time.Duration, 1)
	if err := syscall.Kill(leader, syscall.SIGKILL); err != nil {
		return err
	}
	killed := time.Now()
	probes := time.NewTicker(probeInterval)
	defer probes.Stop()
	for {
		go func() {
			if _, err := client.Put(probing, keyOf(0), value); err != nil {
				return
			}
			select {
			case accepted <- time.Since(killed):
			default:
			}
		}()
		select {
		case latency := <-accepted:
			run.add(nil, latency)
			return nil
		case <-probing.Done():
			return errors.New("no put was accepted after the leader was killed")
		case <-probes.C:
		}
	}
}
