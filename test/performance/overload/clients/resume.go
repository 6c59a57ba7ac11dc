package main

import (
	"context"
	"fmt"
	"math/rand"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const resumeTimeout = 10 * time.Minute

// resume opens watches of quiet keys at revisions all over the history, in random order and evenly over `spread`. Each ends with
// the one event of its key, which is at the end of the history.
func (run *load) resume(connected []*clientv3.Client, watches int, spread time.Duration) error {
	ctx, cancel := context.WithTimeout(context.Background(), resumeTimeout)
	defer cancel()
	prefix := fmt.Sprintf("resumed/%d/", time.Now().UnixNano())
	before, err := connected[0].Get(ctx, prefix)
	if err != nil {
		return err
	}
	run.fill(connected, watches, func(at int) clientv3.Op { return clientv3.OpPut(fmt.Sprint(prefix, at), "") })
	for at, place := range rand.Perm(watches) {
		run.running.Go(func() {
			time.Sleep(spread * time.Duration(at) / time.Duration(watches))
			start, revision := time.Now(), 1+before.Header.Revision*int64(place)/int64(watches)
			response := <-connected[at%len(connected)].Watch(ctx, fmt.Sprint(prefix, at), clientv3.WithRev(revision))
			if len(response.Events) == 1 {
				run.add(nil, time.Since(start))
			} else {
				run.add(fmt.Errorf("watch %d got %d events: %v", at, len(response.Events), response.Err()), 0)
			}
		})
	}
	run.running.Wait()
	return nil
}
