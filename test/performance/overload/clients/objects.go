package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	objectPrefix = "/registry/"
	// Each object is in one of these groups, which follows objectPrefix in its key.
	groups = 5
)

// objectShape has the arbitrary properties of objects and lists.
type objectShape struct {
	// keyFormat takes the group, the namespace and the number of the object.
	keyFormat          string
	namespaces         int
	bytesMin, bytesMax int
	pageKeys           int64
	// churn is the number of changes per second in a range while a client lists it.
	churn int
}

// shapes are what -shape chooses from, so that no store can be tuned for one of them.
var shapes = []objectShape{
	{"pods-%d/ns-%d/pod-%07d", 50, 2048, 2048, 500, 0},
	{"pods-%d/team-%d-production/checkout-frontend-7d9f8b6c5d-%x", 500, 512, 4096, 500, 100},
	{"pods-%d/%d/%d", 5, 1024, 1024, 250, 0},
	{"pods-%d/ns-%d/pod-%07d", 5000, 100, 3000, 1000, 200},
	{"pods-%d/kube-system-%d/%032x", 50, 3072, 3072, 400, 50},
}

var shape objectShape

func objectKey(number int) string {
	return objectPrefix + fmt.Sprintf(shape.keyFormat, number%groups, number%shape.namespaces, number)
}

func objectValue() string {
	return randomBytes(shape.bytesMin + rand.IntN(shape.bytesMax-shape.bytesMin+1))
}

// createObjects puts the objects in random order, so that neighbours in a list are not neighbours in the history.
func (run *load) createObjects(connected []*clientv3.Client, count int) {
	order := rand.Perm(count)
	run.fill(connected, count, func(number int) clientv3.Op {
		return clientv3.OpPut(objectKey(order[number]), objectValue())
	})
}

// listAll reads whole lists until the end of the run, and at least one. A part would mislead: in etcd, early pages cost more.
func (run *load) listAll(connected []*clientv3.Client, options ...clientv3.OpOption) {
	if shape.churn > 0 {
		defer run.inBackground(func() error { return run.churn(connected[len(connected)-1]) })()
	}
	for isFirst := true; isFirst || time.Now().Before(run.end); isFirst = false {
		start := time.Now()
		err := run.list(connected[0], objectPrefix, run.keys, options...)
		run.add(err, time.Since(start))
		if err == nil {
			run.events += int64(run.keys)
		}
	}
}

// list reads a prefix in pages at one revision, and checks the count of each page. The churn may have deleted one key.
func (run *load) list(client *clientv3.Client, prefix string, keys int, options ...clientv3.OpOption) error {
	options = append(options, clientv3.WithRange(clientv3.GetPrefixRangeEnd(prefix)), clientv3.WithLimit(shape.pageKeys))
	for from := prefix; ; {
		ctx, cancel := context.WithTimeout(context.Background(), run.deadline)
		page, err := client.Get(ctx, from, options...)
		cancel()
		if err != nil {
			return err
		}
		if from == prefix {
			options = append(options, clientv3.WithRev(page.Header.Revision))
			if shape.churn > 0 && int(page.Count) == keys-1 {
				keys--
			}
		}
		if err := expectKeys(int(page.Count), keys); err != nil {
			return err
		}
		if !page.More {
			return expectKeys(len(page.Kvs), keys)
		}
		keys -= len(page.Kvs)
		from = string(page.Kvs[len(page.Kvs)-1].Key) + "\x00"
	}
}

// churn updates one object, or deletes it and creates it again.
func (run *load) churn(client *clientv3.Client) error {
	next := time.After(time.Second / time.Duration(shape.churn))
	ctx, cancel := context.WithTimeout(context.Background(), run.deadline)
	defer cancel()
	key := objectKey(rand.IntN(run.keys))
	if rand.IntN(4) == 0 {
		if _, err := client.Delete(ctx, key); err != nil {
			return err
		}
	}
	_, err := client.Put(ctx, key, objectValue())
	<-next
	return err
}

// listGroup lists one of the groups.
func (run *load) listGroup(client *clientv3.Client) error {
	return run.list(client, objectPrefix+"pods-0/", run.keys/groups)
}

// inBackground repeats some work, of which only failures count. The returned function ends that, and waits for the last time.
func (run *load) inBackground(work func() error) func() {
	ctx, cancel := context.WithCancel(context.Background())
	var working sync.WaitGroup
	working.Go(func() {
		for ctx.Err() == nil {
			if err := work(); err != nil {
				run.add(err, 0)
			}
		}
	})
	return func() {
		cancel()
		working.Wait()
	}
}
