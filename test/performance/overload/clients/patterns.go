package main

import (
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"math/rand/v2"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	queueKeys   = 20
	largeBytes  = 1_000_000
	mediumBytes = 64 * 1024
)

// patterns are the ways in which programs such as Kubernetes' API server use a store. Each call counts as one request. Those
// that read need the run `objects` or `fill` first, with as many keys as -keys says.
var patterns = map[string]func(ctx context.Context, client *clientv3.Client, keys int) error{
	"count":  countObjects,
	"prefix": readTenKeys,
	"update": updateObject,
	"queue":  useQueue,
	"create": createObject,
	"medium": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Put(ctx, fmt.Sprintf("medium/%d", rand.IntN(1000)), randomBytes(mediumBytes))
		return err
	},
	"getlarge": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Get(ctx, "large")
		return err
	},
	"large": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Put(ctx, "large", randomBytes(largeBytes))
		return err
	},
}

func randomBytes(length int) string {
	bytes := make([]byte, length)
	cryptorand.Read(bytes)
	return string(bytes)
}

func countObjects(ctx context.Context, client *clientv3.Client, keys int) error {
	found, err := client.Get(ctx, objectPrefix, clientv3.WithPrefix(), clientv3.WithCountOnly())
	if err != nil {
		return err
	}
	return expectKeys(int(found.Count), keys)
}

func readTenKeys(ctx context.Context, client *clientv3.Client, keys int) error {
	key := keyOf(rand.IntN(keys))
	found, err := client.Get(ctx, key[:len(key)-1], clientv3.WithPrefix())
	if err != nil {
		return err
	}
	return expectKeys(len(found.Kvs), 10)
}

func createObject(ctx context.Context, client *clientv3.Client, _ int) error {
	key := fmt.Sprintf("created/%016x", rand.Uint64())
	isNew := clientv3.Compare(clientv3.ModRevision(key), "=", 0)
	_, err := client.Txn(ctx).If(isNew).Then(clientv3.OpPut(key, objectValue())).Commit()
	return err
}

func updateObject(ctx context.Context, client *clientv3.Client, keys int) error {
	key := objectKey(rand.IntN(keys))
	found, err := client.Get(ctx, key)
	if err != nil {
		return err
	}
	if err := expectKeys(len(found.Kvs), 1); err != nil {
		return err
	}
	isUnchanged := clientv3.Compare(clientv3.ModRevision(key), "=", found.Kvs[0].ModRevision)
	_, err = client.Txn(ctx).If(isUnchanged).Then(clientv3.OpPut(key, objectValue())).Commit()
	return err
}

// useQueue puts new keys in one transaction, reads the first, and deletes them all. Only one call may be in flight.
func useQueue(ctx context.Context, client *clientv3.Client, _ int) error {
	puts := make([]clientv3.Op, queueKeys)
	for at := range puts {
		puts[at] = clientv3.OpPut(fmt.Sprintf("queue/%016x", rand.Uint64()), value)
	}
	if _, err := client.Txn(ctx).Then(puts...).Commit(); err != nil {
		return err
	}
	if _, err := client.Get(ctx, "queue/", clientv3.WithFirstKey()...); err != nil {
		return err
	}
	deleted, err := client.Delete(ctx, "queue/", clientv3.WithPrefix())
	if err != nil {
		return err
	}
	return expectKeys(int(deleted.Deleted), queueKeys)
}

// contend takes and releases one lock until the end of the run, with a session of its own.
func (run *load) contend(client *clientv3.Client) {
	session, err := concurrency.NewSession(client)
	if err != nil {
		run.add(err, 0)
		return
	}
	defer session.Close()
	mutex := concurrency.NewMutex(session, "mutex")
	for time.Now().Before(run.end) {
		run.measure(func(ctx context.Context) error {
			if err := mutex.Lock(ctx); err != nil {
				return err
			}
			return mutex.Unlock(ctx)
		})
	}
}

func expectKeys(found, expected int) error {
	if found != expected {
		return fmt.Errorf("found %d keys, expected %d", found, expected)
	}
	return nil
}
