#!/usr/bin/env bash
# etcd 3.7.4: RangeStream with a sort target, but without a sort order, returns other pairs than Range.
#
# RangeStream rejects sorted ranges, and Range treats a missing order as ascending. So one would expect an error, or the pairs
# of Range. But the check looks only at the order. etcd then sorts each chunk, and continues after the key of its last pair,
# which is no longer the highest. The first chunk has ten pairs, so smaller ranges are right.
#
# Seen with Go 1.26, for 15 keys whose values descend, sorted by value:
#   Range: onmlkjihgfedcba
#   RangeStream: kjihgfedcbonmlkjihgfedc (it repeats nine keys, and lacks a)
#
# Needs Go 1.26. Exit status 0: the behaviour is as described; 1: it has changed; 2: the program could not be built.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cat >main.go <<'GO'
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"net/url"
	"os"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func keysOf(response *pb.RangeResponse) (keys string) {
	for _, pair := range response.Kvs {
		keys += string(pair.Key)
	}
	return keys
}

func main() {
	config := embed.NewConfig()
	config.Dir, config.LogLevel = "data", "error"
	anyPort := []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	config.ListenClientUrls, config.ListenPeerUrls = anyPort, anyPort
	etcd := must(embed.StartEtcd(config))
	<-etcd.Server.ReadyNotify()
	client := must(clientv3.New(clientv3.Config{Endpoints: []string{etcd.Clients[0].Addr().String()}}))
	kv, ctx := pb.NewKVClient(client.ActiveConnection()), context.Background()
	for at := range byte(15) {
		must(kv.Put(ctx, &pb.PutRequest{Key: []byte{'a' + at}, Value: []byte{'z' - at}}))
	}

	request := &pb.RangeRequest{Key: []byte("a"), RangeEnd: []byte("z"), SortTarget: pb.RangeRequest_VALUE}
	whole, streamed := keysOf(must(kv.Range(ctx, request))), ""
	stream := must(kv.RangeStream(ctx, request))
	for chunk, err := stream.Recv(); err != io.EOF; chunk, err = stream.Recv() {
		streamed += keysOf(must(chunk, err).RangeResponse)
	}
	fmt.Printf("Range: %s\nRangeStream: %s\n", whole, streamed)
	if len(streamed) <= len(whole) {
		os.Exit(1)
	}
}
GO
{ go mod init check && go get go.etcd.io/etcd/server/v3@v3.7.4 && go mod tidy && go build -o check .; } >log 2>&1 || { cat log; exit 2; }
./check
