package main

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	// putsPerTransaction is less than etcd's default limit of 128 operations.
	putsPerTransaction   = 100
	transactionsInFlight = 16
	// transactionBytes is less than the limit of a request.
	transactionBytes = 512 * 1024
	rejectionPause   = 100 * time.Millisecond
)

// fill sends the put of each number below `keys` once.
func (run *load) fill(connected []*clientv3.Client, keys int, putOf func(int) clientv3.Op) {
	var next atomic.Int64
	puts := min(putsPerTransaction, max(1, transactionBytes/max(1, len(putOf(0).ValueBytes()))))
	for worker := range transactionsInFlight {
		run.running.Go(func() {
			for {
				from := int(next.Add(int64(puts))) - puts
				if from >= keys {
					return
				}
				run.putAll(connected[worker%len(connected)], from, min(from+puts, keys), putOf)
			}
		})
	}
	run.running.Wait()
}

func (run *load) putAll(client *clientv3.Client, from, to int, putOf func(int) clientv3.Op) {
	puts := make([]clientv3.Op, 0, to-from)
	for number := from; number < to; number++ {
		puts = append(puts, putOf(number))
	}
	run.measure(func(ctx context.Context) error {
		// A small node rejects writes while it is behind. The deadline ends the attempts.
		for {
			_, err := client.Txn(ctx).Then(puts...).Commit()
			if err == nil || !strings.Contains(err.Error(), "too many requests") {
				return err
			}
			time.Sleep(rejectionPause)
		}
	})
}
