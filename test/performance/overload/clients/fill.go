package main

import (
	"context"
	"sync/atomic"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// putsPerTransaction is less than etcd's default limit of 128 operations.
	putsPerTransaction   = 100
	transactionsInFlight = 16
)

// fill puts each of the first keys once.
func (run *load) fill(connected []*clientv3.Client, keys int) {
	var next atomic.Int64
	for worker := range transactionsInFlight {
		run.running.Go(func() {
			for {
				from := int(next.Add(putsPerTransaction)) - putsPerTransaction
				if from >= keys {
					return
				}
				run.putAll(connected[worker%len(connected)], from, min(from+putsPerTransaction, keys))
			}
		})
	}
	run.running.Wait()
}

func (run *load) putAll(client *clientv3.Client, from, to int) {
	puts := make([]clientv3.Op, 0, to-from)
	for number := from; number < to; number++ {
		puts = append(puts, clientv3.OpPut(keyOf(number), value))
	}
	run.measure(func(ctx context.Context) error {
		_, err := client.Txn(ctx).Then(puts...).Commit()
		return err
	})
}
