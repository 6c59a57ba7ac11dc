package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	everydaySessions       = 60
	everydaySessionSeconds = 10
	getsPerPut             = 2
)

var hasEverydayClients bool

// everyday puts objects at this rate, and gets twice as many. It reports the puts, and all failures.
func (run *load) everyday(connected []*clientv3.Client, rate float64) error {
	gets := &load{name: run.name, kind: "getobject", keys: run.keys, deadline: run.deadline, end: run.end, outcomes: map[string]int{}}
	share := rate / float64(len(connected))
	for _, client := range connected {
		run.running.Go(func() { run.send(client, share) })
		gets.running.Go(func() { gets.send(client, getsPerPut*share) })
	}
	if err := startEverydayClients(connected); err != nil {
		return err
	}
	run.running.Wait()
	gets.running.Wait()
	run.sent += gets.sent - len(gets.latencies)
	return nil
}

// startEverydayClients opens sessions and watches, which stay until the program ends.
func startEverydayClients(connected []*clientv3.Client) error {
	if hasEverydayClients {
		return nil
	}
	hasEverydayClients = true
	for group := range groups {
		prefix := fmt.Sprint(objectPrefix, "pods-", group)
		events := connected[group%len(connected)].Watch(context.Background(), prefix, clientv3.WithPrefix())
		go func() {
			for range events {
			}
		}()
	}
	for at := range everydaySessions {
		if _, err := concurrency.NewSession(connected[at%len(connected)], concurrency.WithTTL(everydaySessionSeconds)); err != nil {
			return err
		}
		// The client renews a session after a third of its time. This spreads the renewals.
		time.Sleep(everydaySessionSeconds * time.Second / 3 / everydaySessions)
	}
	return nil
}

func putObject(ctx context.Context, client *clientv3.Client, keys int) error {
	_, err := client.Put(ctx, objectKey(rand.IntN(keys)), objectValue())
	return err
}
