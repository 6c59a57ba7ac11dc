package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"math"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	leaseCount = 1000
	// leaseSeconds is longer than any measurement.
	leaseSeconds   = 3600
	grantsInFlight = 50
	// expiryLead is the time for granting the leases that end together, and for putting their keys.
	expiryLead    = 20 * time.Second
	expiryTimeout = time.Minute
)

// leases are those that renewals choose from. The first run of renewals grants them.
var leases []clientv3.LeaseID

func grantLeases(client *clientv3.Client, count int, seconds func() int64) ([]clientv3.LeaseID, error) {
	ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
	defer cancel()
	ids := make([]clientv3.LeaseID, count)
	failures := make([]error, grantsInFlight)
	var granting sync.WaitGroup
	for worker := range grantsInFlight {
		granting.Go(func() {
			for at := worker; at < count; at += grantsInFlight {
				granted, err := client.Grant(ctx, seconds())
				if err != nil {
					failures[worker] = err
					return
				}
				ids[at] = granted.ID
			}
		})
	}
	granting.Wait()
	return ids, errors.Join(failures...)
}

// keepAlive grants leases with the TTL of a session, and renews them until the program ends. It fails if one is lost.
func keepAlive(connected []*clientv3.Client, count int) error {
	for granted := 0; granted < count; granted += leaseCount {
		client := connected[granted/leaseCount%len(connected)]
		ids, err := grantLeases(client, min(leaseCount, count-granted), func() int64 { return everydaySessionSeconds })
		if err != nil {
			return err
		}
		for _, id := range ids {
			responses, err := client.KeepAlive(context.Background(), id)
			if err != nil {
				return err
			}
			go func() {
				for range responses {
				}
				log.Fatalf("lease %x expired despite its keep-alives", id)
			}()
		}
	}
	return nil
}

// expire lets leases with one key each end in the same second. Its only latency is the time from the start of that second
// until a watcher has seen the deletion of the last key.
func (run *load) expire(connected []*clientv3.Client, count int) error {
	end := time.Now().Add(expiryLead)
	ids, err := grantLeases(connected[0], count, func() int64 { return int64(math.Ceil(time.Until(end).Seconds())) })
	if err != nil {
		return err
	}
	ctx, cancel := context.WithDeadline(context.Background(), end.Add(expiryTimeout))
	defer cancel()
	deletions := connected[0].Watch(ctx, "leased/", clientv3.WithPrefix(), clientv3.WithFilterPut())
	run.fill(connected, count, func(at int) clientv3.Op {
		return clientv3.OpPut(fmt.Sprintf("leased/%d", at), value, clientv3.WithLease(ids[at]))
	})
	run.sent -= len(run.latencies)
	run.latencies = nil
	for response := range deletions {
		if count -= len(response.Events); count == 0 {
			break
		}
	}
	run.add(expectKeys(count, 0), time.Since(end))
	return nil
}
