package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

const followedPrefix = "followed/"

// follower is a watch, and the revisions of the changes that it has received.
type follower struct {
	mutex     sync.Mutex
	revisions []int64
}

func (watch *follower) read(answers clientv3.WatchChan) {
	for answer := range answers {
		watch.mutex.Lock()
		for _, event := range answer.Events {
			watch.revisions = append(watch.revisions, event.Kv.ModRevision)
		}
		watch.mutex.Unlock()
	}
}

// problem compares the received changes with the acknowledged puts, each of which has its own revision.
func (watch *follower) problem(acknowledged []int64) error {
	watch.mutex.Lock()
	defer watch.mutex.Unlock()
	for at, revision := range watch.revisions {
		if at > 0 && revision <= watch.revisions[at-1] {
			return status.Errorf(codes.DataLoss, "a watch received revision %d after %d", revision, watch.revisions[at-1])
		}
	}
	for _, revision := range acknowledged {
		if _, found := slices.BinarySearch(watch.revisions, revision); !found {
			return status.Errorf(codes.DataLoss, "a watch did not receive revision %d", revision)
		}
	}
	return nil
}

// follow puts new keys at a fixed rate, and checks that a watch of each client receives each change once and in order.
func (run *load) follow(connected []*clientv3.Client, rate float64) error {
	watching, cancel := context.WithCancel(context.Background())
	defer cancel()
	now, err := connected[0].Get(watching, followedPrefix)
	if err != nil {
		return err
	}
	followers := make([]*follower, len(connected))
	for at, client := range connected {
		followers[at] = &follower{}
		from := clientv3.WithRev(now.Header.Revision + 1)
		go followers[at].read(client.Watch(watching, followedPrefix, clientv3.WithPrefix(), from))
	}

	var mutex sync.Mutex
	var acknowledged []int64
	pause := time.Duration(float64(time.Second) / rate)
	for number := 0; time.Now().Before(run.end); number++ {
		run.running.Go(func() {
			run.measure(func(ctx context.Context) error {
				key := fmt.Sprintf("%s%d/%d", followedPrefix, now.Header.Revision, number)
				answer, err := connected[number%len(connected)].Put(ctx, key, value)
				if err == nil {
					mutex.Lock()
					acknowledged = append(acknowledged, answer.Header.Revision)
					mutex.Unlock()
				}
				return err
			})
		})
		time.Sleep(pause)
	}
	run.running.Wait()

	for _, watch := range followers {
		problem := watch.problem(acknowledged)
		for late := time.Now().Add(run.deadline); problem != nil && time.Now().Before(late); {
			time.Sleep(pause)
			problem = watch.problem(acknowledged)
		}
		if problem != nil {
			run.add(problem, 0)
		}
	}
	return nil
}
