package main

import (
	"context"
	"errors"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	leaseCount = 1000
	// leaseSeconds is longer than any measurement.
	leaseSeconds   = 3600
	grantsInFlight = 50
)

// leases are those that renewals choose from. The first run of renewals grants them.
var leases []clientv3.LeaseID

func grantLeases(client *clientv3.Client) error {
	ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
	defer cancel()
	leases = make([]clientv3.LeaseID, leaseCount)
	failures := make([]error, grantsInFlight)
	var granting sync.WaitGroup
	for worker := range grantsInFlight {
		granting.Go(func() {
			for at := worker; at < leaseCount; at += grantsInFlight {
				granted, err := client.Grant(ctx, leaseSeconds)
				if err != nil {
					failures[worker] = err
					return
				}
				leases[at] = granted.ID
			}
		})
	}
	granting.Wait()
	return errors.Join(failures...)
}
