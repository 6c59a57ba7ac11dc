#!/usr/bin/env bash
# go.etcd.io/etcd/client/v3 3.7.4: the text of a server's error decides whether the client sends a write again.
#
# The client promises at-most-once writes, and means to retry one only if no connection was established. It detects that
# by comparing the error's text with "there is no connection available", without checking where the error came from. So
# a write that has reached a server is sent up to 100 times if the server responds with that text. After "etcdserver: no
# leader", which has the same status code, it is not retried.
#
# Seen with Go 1.26:
#   etcdserver: no leader: 1 attempts
#   there is no connection available: 100 attempts
#
# Needs Go 1.26. Exit status 0: the behavior is as described; 1: it has changed; 2: the program could not be built.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"
cat >main.go <<'GO'
package main

import (
	"context"
	"fmt"
	"log"
	"net"
	"os"
	"sync/atomic"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func attempts(text string) int64 {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		log.Fatal(err)
	}
	var count atomic.Int64
	go grpc.NewServer(grpc.UnknownServiceHandler(func(any, grpc.ServerStream) error {
		count.Add(1)
		return status.Error(codes.Unavailable, text)
	})).Serve(listener)
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{listener.Addr().String()}, Logger: zap.NewNop()})
	if err != nil {
		log.Fatal(err)
	}
	client.Put(context.Background(), "key", "value")
	fmt.Printf("%s: %d attempts\n", text, count.Load())
	return count.Load()
}

func main() {
	if attempts("etcdserver: no leader") != 1 || attempts("there is no connection available") != 100 {
		os.Exit(1)
	}
}
GO
{ go mod init check && go get go.etcd.io/etcd/client/v3@v3.7.4 && go mod tidy && go build -o check .; } >log 2>&1 || { cat log; exit 2; }
./check
