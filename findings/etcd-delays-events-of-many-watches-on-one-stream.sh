#!/usr/bin/env bash
# etcd 3.7.4: with a few hundred watches of one key on one stream, a second put reaches the client about 100 ms late.
#
# One would expect the delay of an event to grow with the number of watches, as long as the client reads at once. But a stream
# buffers 128 responses. If a watch finds the buffer full and misses another revision meanwhile, only a loop that runs every
# 100 ms serves it again. So a writer that waits for its events gets ten rounds per second, on a slow or a fast machine.
# A benchmark with such a writer measures that timer.
#
# Seen with Go 1.26, the median of 30 rounds of two puts, from the first put until all watches have both events:
#   50 watches: 5 ms
#   500 watches: 101 ms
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
	"log"
	"net/url"
	"os"
	"slices"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func medianRound(address string, watches int) time.Duration {
	client := must(clientv3.New(clientv3.Config{Endpoints: []string{address}}))
	defer client.Close()
	ctx, key := context.Background(), fmt.Sprint(watches)
	events := make(chan struct{}, 2*watches)
	for range watches {
		responses := client.Watch(ctx, key, clientv3.WithCreatedNotify())
		<-responses
		go func() {
			for response := range responses {
				for range response.Events {
					events <- struct{}{}
				}
			}
		}()
	}
	var rounds []time.Duration
	for range 30 {
		start := time.Now()
		must(client.Put(ctx, key, "1"))
		must(client.Put(ctx, key, "2"))
		for range 2 * watches {
			<-events
		}
		rounds = append(rounds, time.Since(start))
	}
	slices.Sort(rounds)
	fmt.Printf("%d watches: %d ms\n", watches, rounds[15].Milliseconds())
	return rounds[15]
}

func main() {
	config := embed.NewConfig()
	config.Dir, config.LogLevel = "data", "error"
	anyPort := []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	config.ListenClientUrls, config.ListenPeerUrls = anyPort, anyPort
	etcd := must(embed.StartEtcd(config))
	<-etcd.Server.ReadyNotify()
	address := etcd.Clients[0].Addr().String()

	few, many := medianRound(address, 50), medianRound(address, 500)
	if few > 20*time.Millisecond || many < 80*time.Millisecond {
		os.Exit(1)
	}
}
GO
{ go mod init check && go get go.etcd.io/etcd/server/v3@v3.7.4 && go mod tidy && go build -o check .; } >log 2>&1 || { cat log; exit 2; }
./check
