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
	copiedKeys  = 64
	largeBytes  = 1_000_000
	mediumBytes = 64 * 1024
	// rewrittenRevisions is the history that rewriteObject keeps, and the distance between its compactions.
	rewrittenRevisions = 1000
)

// patterns are the ways in which programs such as Kubernetes' API server use a store. Each call counts as one request. Those
// that read need the run `objects` or `fill` first, with as many keys as -keys says.
var patterns = map[string]func(ctx context.Context, client *clientv3.Client, keys int) error{
	"count":  countObjects,
	"prefix": readTenKeys,
	"update": updateObject,
	"queue":  useQueue,
	"create": createObject,
	"sorted": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Do(ctx, sortedKeys(clientv3.SortByModRevision))
		return err
	},
	"byvalue": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Do(ctx, sortedKeys(clientv3.SortByValue, clientv3.WithLimit(1)))
		return err
	},
	"copy":      copyLargeValues,
	"rewrite":   rewriteObject,
	"everyday":  putObject,
	"getobject": getObject,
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

// copyLargeValues writes large values, and then a small transaction that makes the store copy them all.
func copyLargeValues(_ context.Context, client *clientv3.Client, _ int) error {
	// On a slow machine, the puts take longer than the deadline of one request.
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	copies := make([]clientv3.Op, copiedKeys)
	for at := range copies {
		key := fmt.Sprint("copied/", at)
		if _, err := client.Put(ctx, key, randomBytes(largeBytes)); err != nil {
			return err
		}
		copies[at] = clientv3.OpPut(key, "", clientv3.WithIgnoreValue())
	}
	_, err := client.Txn(ctx).Then(copies...).Commit()
	return err
}

// sortedKeys reads the keys of the run `fill` in an order that no store can stream.
func sortedKeys(target clientv3.SortTarget, options ...clientv3.OpOption) clientv3.Op {
	options = append(options, clientv3.WithPrefix(), clientv3.WithKeysOnly(), clientv3.WithSort(target, clientv3.SortDescend))
	return clientv3.OpGet("load/", options...)
}

// rewriteObject replaces an object, and compacts the history now and then.
func rewriteObject(ctx context.Context, client *clientv3.Client, keys int) error {
	put, err := client.Put(ctx, objectKey(rand.IntN(keys)), objectValue())
	if err != nil || put.Header.Revision%rewrittenRevisions != 0 {
		return err
	}
	_, err = client.Compact(ctx, put.Header.Revision-rewrittenRevisions+1)
	return err
}

func getObject(ctx context.Context, client *clientv3.Client, keys int) error {
	found, err := client.Get(ctx, objectKey(rand.IntN(keys)))
	if err != nil {
		return err
	}
	return expectKeys(len(found.Kvs), 1)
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
