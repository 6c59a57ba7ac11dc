package main

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
)

const (
	holdingsInFlight = 64
	// A run ends after this many rejections, because the store has reached its limit.
	rejectionsMax = 64
)

// dial opens another connection to the first endpoint.
var dial func() (*grpc.ClientConn, error)

// holdings are things that take a store's memory while the program runs its later loads. Each call creates one.
var holdings = map[string]func(ctx context.Context, client *clientv3.Client, number int) error{
	"leases": func(ctx context.Context, client *clientv3.Client, _ int) error {
		_, err := client.Grant(ctx, leaseSeconds)
		return err
	},
	"watches": func(_ context.Context, client *clientv3.Client, number int) error {
		created := <-client.Watch(context.Background(), fmt.Sprint("idle/", number), clientv3.WithCreatedNotify())
		return created.Err()
	},
	"streams": func(_ context.Context, client *clientv3.Client, _ int) error {
		return openUnreadWatch(client.ActiveConnection(), "idle")
	},
	// The load `large` sends events to these streams.
	"unread":      func(_ context.Context, _ *clientv3.Client, _ int) error { return connectAndWatch("large") },
	"connections": func(_ context.Context, _ *clientv3.Client, _ int) error { return connectAndWatch("idle") },
}

func (run *load) hold(connected []*clientv3.Client, count int) {
	var next, rejections atomic.Int64
	for worker := range holdingsInFlight {
		run.running.Go(func() {
			for number := int(next.Add(1)); number <= count && rejections.Load() < rejectionsMax; number = int(next.Add(1)) {
				run.measure(func(ctx context.Context) error {
					err := holdings[run.kind](ctx, connected[worker%len(connected)], number)
					if err != nil {
						rejections.Add(1)
					}
					return err
				})
			}
		})
	}
	run.running.Wait()
}

func connectAndWatch(key string) error {
	connection, err := dial()
	if err != nil {
		return err
	}
	if err = openUnreadWatch(connection, key); err != nil {
		connection.Close()
	}
	return err
}

// openUnreadWatch creates a watch on a stream of its own, and reads none of its events.
func openUnreadWatch(connection *grpc.ClientConn, key string) error {
	stream, err := pb.NewWatchClient(connection).Watch(context.Background())
	if err != nil {
		return err
	}
	create := &pb.WatchCreateRequest{Key: []byte(key), PrevKv: true}
	// Recv returns the reason of a failure.
	_ = stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	created, err := stream.Recv()
	if err == nil && created.Canceled {
		return errors.New(created.CancelReason)
	}
	return err
}
