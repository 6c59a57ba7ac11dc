package main

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// steadyPuts continue between two runs, for work whose length is not known in advance.
var steadyPuts struct {
	run   *load
	since time.Time
	stop  func()
	// acknowledged has the CRC of each key's value.
	acknowledged sync.Map
}

// steady starts puts of new keys at random times, on average `rate` per second. A rate of 0 stops them, and reports them with all
// their latencies.
func (run *load) steady(connected []*clientv3.Client, rate float64) error {
	if (rate == 0) == (steadyPuts.run == nil) {
		return errors.New("steady: starts and stops must alternate")
	}
	if rate == 0 {
		steadyPuts.stop()
		puts := steadyPuts.run
		steadyPuts.run = nil
		run.sent, run.outcomes, run.latencies = puts.sent, puts.outcomes, puts.latencies
		return nil
	}
	puts := &load{name: run.name, deadline: run.deadline, outcomes: map[string]int{}}
	sending, cancel := context.WithCancel(context.Background())
	puts.running.Go(func() {
		for next := time.Now(); ; {
			next = next.Add(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
			select {
			case <-sending.Done():
				return
			case <-time.After(time.Until(next)):
				puts.running.Go(func() { puts.putNewKey(connected[rand.IntN(len(connected))]) })
			}
		}
	})
	steadyPuts.run, steadyPuts.since = puts, time.Now()
	steadyPuts.stop = func() {
		cancel()
		puts.running.Wait()
	}
	return nil
}

func (run *load) putNewKey(client *clientv3.Client) {
	key, value := fmt.Sprintf("steady/%016x", rand.Uint64()), nextValue()
	run.measure(func(ctx context.Context) error {
		_, err := client.Put(ctx, key, value)
		if err == nil {
			steadyPuts.acknowledged.Store(key, crc32.ChecksumIEEE([]byte(value)))
		}
		return err
	})
}

// readBack gets each key that a steady put has written. A missing or different value is a failure.
func (run *load) readBack(client *clientv3.Client, inFlight int) {
	slots := make(chan struct{}, inFlight)
	for key, crc := range steadyPuts.acknowledged.Range {
		slots <- struct{}{}
		run.running.Go(func() {
			defer func() { <-slots }()
			run.measure(func(ctx context.Context) error {
				found, err := client.Get(ctx, key.(string))
				if err == nil && (len(found.Kvs) != 1 || crc32.ChecksumIEEE(found.Kvs[0].Value) != crc) {
					return fmt.Errorf("the acknowledged put of %s is lost", key)
				}
				return err
			})
		})
	}
	run.running.Wait()
}
