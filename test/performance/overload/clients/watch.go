package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	watchedKey = "watched"
	// undeliveredMax limits the puts whose events have not reached all watchers. Without it, a fast writer would only make the
	// queues of the cluster longer. etcd serves watchers that are behind every 100 ms, so a small limit would decide its rate:
	// 16 puts allow 1,000 watchers only 160,000 events per second.
	undeliveredMax = 256
)

// watch puts one key and counts the events that its watchers receive. Returns the seconds that this took.
func (run *load) watch(connected []*clientv3.Client, watchers int, duration time.Duration) (float64, error) {
	watching, cancel := context.WithCancel(context.Background())
	defer cancel()
	channels := make([]clientv3.WatchChan, watchers)
	for at := range channels {
		client := connected[at%len(connected)]
		channels[at] = client.Watch(watching, watchedKey, clientv3.WithCreatedNotify())
	}
	tooLate := time.After(connectTimeout)
	for at, answers := range channels {
		select {
		case created := <-answers:
			if err := created.Err(); err != nil {
				return 0, fmt.Errorf("watcher %d: %w", at, err)
			}
		case <-tooLate:
			return 0, fmt.Errorf("watcher %d was not created within %v", at, connectTimeout)
		}
	}

	// Each token allows one put. It returns when all watchers have received the event.
	tokens := make(chan struct{}, undeliveredMax)
	for range undeliveredMax {
		tokens <- struct{}{}
	}
	var events atomic.Int64
	for _, answers := range channels {
		go func() {
			for answer := range answers {
				if err := answer.Err(); err != nil && watching.Err() == nil {
					run.add(err, 0)
				}
				for range answer.Events {
					if events.Add(1)%int64(watchers) == 0 {
						tokens <- struct{}{}
					}
				}
			}
		}()
	}
	start := time.Now()
	// If a put or a watcher fails, some tokens do not return.
	tooLate = time.After(duration + run.deadline)
	for returned := 0; returned < undeliveredMax; {
		select {
		case <-tokens:
			if time.Since(start) >= duration {
				returned++
				continue
			}
			run.running.Go(func() {
				run.measure(func(ctx context.Context) error {
					_, err := connected[0].Put(ctx, watchedKey, value)
					return err
				})
			})
		case <-tooLate:
			returned = undeliveredMax
		}
	}
	run.running.Wait()
	run.events = events.Load()
	return time.Since(start).Seconds(), nil
}
