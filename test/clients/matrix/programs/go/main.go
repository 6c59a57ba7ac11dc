// The clients of the client matrix that use clientv3. ../../libraries.ts describes the arguments and the output.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	putInterval    = 200 * time.Millisecond
	putTimeout     = 5 * time.Second
	lockTTLSeconds = 600
)

type client struct {
	*clientv3.Client
	ctx context.Context
	id  string
}

func main() {
	requireLeader := flag.Bool("require-leader", false, "make all calls with WithRequireLeader")
	flag.Parse()
	ctx := context.Background()
	if *requireLeader {
		ctx = clientv3.WithRequireLeader(ctx)
	}
	ttl := must(strconv.ParseInt(flag.Arg(0), 10, 64))
	for _, arg := range flag.Args()[1:] {
		id, endpoints, _ := strings.Cut(arg, "=")
		c := client{must(clientv3.New(clientv3.Config{Endpoints: strings.Split(endpoints, ",")})), ctx, id}
		go c.put()
		go c.watch("busy")
		go c.watch("quiet")
		go c.keepAlive(ttl)
		go c.lock()
		go c.observe()
	}
	select {}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func (c client) report(work, kind string, detail any) {
	fmt.Println(time.Now().UnixMilli(), c.id, work, kind, strings.ReplaceAll(fmt.Sprint(detail), "\n", " "))
}

func (c client) put() {
	for number, tick := 0, time.Tick(putInterval); ; number++ {
		<-tick
		c.report("put", "sent", number)
		go func() {
			ctx, cancel := context.WithTimeout(c.ctx, putTimeout)
			defer cancel()
			if _, err := c.Put(ctx, "puts/"+c.id, "value"); err != nil {
				c.report("put", "error", fmt.Sprint(number, " ", err))
			} else {
				c.report("put", "ok", number)
			}
		}()
	}
}

func (c client) watch(key string) {
	for response := range c.Watch(c.ctx, key, clientv3.WithRev(1)) {
		if err := response.Err(); err != nil {
			c.report(key, "error", err)
		}
		for _, event := range response.Events {
			c.report(key, "ok", event.Kv.Version)
		}
	}
	c.report(key, "ended", "the channel closed")
}

func (c client) keepAlive(ttl int64) {
	for response := range must(c.KeepAlive(c.ctx, must(c.Grant(c.ctx, ttl)).ID)) {
		c.report("lease", "ok", int64(response.ID))
	}
	c.report("lease", "ended", "the channel closed")
}

func (c client) session() *concurrency.Session {
	return must(concurrency.NewSession(c.Client, concurrency.WithTTL(lockTTLSeconds), concurrency.WithContext(c.ctx)))
}

func (c client) lock() {
	if err := concurrency.NewMutex(c.session(), "locks/"+c.id).Lock(c.ctx); err != nil {
		c.report("lock", "ended", err)
	} else {
		c.report("lock", "ok", 1)
	}
}

func (c client) observe() {
	for leader := range concurrency.NewElection(c.session(), "election").Observe(c.ctx) {
		c.report("observer", "ok", leader.Kvs[0].Version)
	}
	c.report("observer", "ended", "the channel closed")
}
