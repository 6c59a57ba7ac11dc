package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const (
	tickKey        = "gray/tick"
	ticksPerSecond = 4
)

// grayPlan is the load of `npm run bench -- gray`. See test/performance/gray/clients.ts, also for the output.
type grayPlan struct {
	Rate                                     float64
	Keys, ValueBytes, DeadlineMs, TTLSeconds int
	// The first group also writes the key that the others watch.
	Groups []struct {
		Name      string
		Endpoints []string
		Sessions  int
	}
}

type sample struct {
	At    int64   `json:"at"`
	Ms    float64 `json:"ms"`
	Error string  `json:"error,omitempty"`
}

type recording struct {
	Requests     []sample   `json:"requests"`
	Watches      [][]sample `json:"watches"`
	LostSessions int        `json:"lostSessions"`
	// For each watch, the time at which it received each revision.
	arrivals []*sync.Map
	sessions []*concurrency.Session
}

// recordGray sends open-loop load until SIGTERM, and then prints all samples.
func recordGray(description string) {
	var plan grayPlan
	if err := json.Unmarshal([]byte(description), &plan); err != nil {
		log.Fatalf("-gray: %v", err)
	}
	stopped, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer cancel()
	deadline := time.Duration(plan.DeadlineMs) * time.Millisecond
	var running sync.WaitGroup
	var mutex sync.Mutex
	repeat := func(rate float64, request func(context.Context)) {
		running.Go(func() {
			for next := time.Now(); stopped.Err() == nil; time.Sleep(time.Until(next)) {
				next = next.Add(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
				running.Go(func() {
					ctx, cancel := context.WithTimeout(context.Background(), deadline)
					defer cancel()
					request(ctx)
				})
			}
		})
	}

	recordings := map[string]*recording{}
	for _, group := range plan.Groups {
		recorded := &recording{Watches: [][]sample{}}
		recordings[group.Name] = recorded
		// A client multiplexes all its watches on one stream, and all its leases on another.
		clients := must(connect(group.Endpoints, 1+group.Sessions, "", nil, ""))
		for _, client := range clients[1:] {
			recorded.hold(client, plan.TTLSeconds)
		}
		repeat(plan.Rate, func(ctx context.Context) {
			key := keyOf(rand.IntN(plan.Keys))
			operation := clientv3.OpGet(key)
			if rand.IntN(2) == 0 {
				operation = clientv3.OpPut(key, randomBytes(plan.ValueBytes))
			}
			start := time.Now()
			_, err := clients[0].Do(ctx, operation)
			result := newSample(start, time.Now(), err)
			mutex.Lock()
			defer mutex.Unlock()
			recorded.Requests = append(recorded.Requests, result)
		})
	}
	var ticks sync.Map
	writer := must(connect(plan.Groups[0].Endpoints, 1, "", nil, ""))[0]
	repeat(ticksPerSecond, func(ctx context.Context) {
		if response, err := writer.Put(ctx, tickKey, ""); err == nil {
			ticks.Store(response.Header.Revision, time.Now())
		}
	})
	fmt.Println("ready")

	<-stopped.Done()
	time.Sleep(deadline)
	running.Wait()
	for _, recorded := range recordings {
		recorded.finish(&ticks, deadline)
	}
	must(os.Stdout.Write(must(json.Marshal(recordings))))
}

// hold opens a session and a watch.
func (recorded *recording) hold(client *clientv3.Client, ttlSeconds int) {
	arrivals := &sync.Map{}
	recorded.arrivals = append(recorded.arrivals, arrivals)
	recorded.sessions = append(recorded.sessions, must(concurrency.NewSession(client, concurrency.WithTTL(ttlSeconds))))
	responses := client.Watch(context.Background(), tickKey, clientv3.WithCreatedNotify())
	<-responses
	go func() {
		for response := range responses {
			for _, event := range response.Events {
				arrivals.Store(event.Kv.ModRevision, time.Now())
			}
		}
	}()
}

// finish counts the lost sessions, and compares each watch with the acknowledged ticks.
func (recorded *recording) finish(ticks *sync.Map, deadline time.Duration) {
	for _, session := range recorded.sessions {
		select {
		case <-session.Done():
			recorded.LostSessions++
		default:
		}
	}
	for _, arrivals := range recorded.arrivals {
		events := []sample{}
		for revision, at := range ticks.Range {
			written := at.(time.Time)
			event := newSample(written, written.Add(deadline), context.DeadlineExceeded)
			if arrived, isFound := arrivals.Load(revision); isFound && arrived.(time.Time).Sub(written) <= deadline {
				event = newSample(written, arrived.(time.Time), nil)
			}
			events = append(events, event)
		}
		recorded.Watches = append(recorded.Watches, events)
	}
}

func newSample(start, end time.Time, err error) sample {
	result := sample{At: start.UnixMilli(), Ms: float64(end.Sub(start).Microseconds()) / 1000}
	if err != nil {
		result.Error = err.Error()
	}
	return result
}
