// Command clients loads a cluster through etcd's Go client and reports each run as one line of JSON.
//
// A run has a fixed number of requests in flight, where each is followed by the next one, or a fixed rate, where requests are
// sent at random times, whether or not earlier ones were answered. These kinds of run differ: watch, resume, follow, failover, fill,
// objects, list, keylist, expire, steady and readback.
package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

const connectTimeout = 30 * time.Second

// Report is one line of output. Rates are per second. Latencies are those of answered requests, in milliseconds. After a watch,
// Answered is the rate of events that all watchers received together, and the rest refers to the puts. After lists, it is
// the rate of keys.
type Report struct {
	// Seconds is the time to which the rates refer.
	Seconds  float64 `json:"seconds"`
	Offered  float64 `json:"offered"`
	Answered float64 `json:"answered"`
	// Sustained is the rate of the answers before the end of the run, without the queue that remained.
	Sustained float64        `json:"sustained"`
	Failed    int            `json:"failed"`
	Outcomes  map[string]int `json:"outcomes"`
	P50       float64        `json:"p50Ms"`
	P99       float64        `json:"p99Ms"`
	// CPUShare is the used part of the processor time that the clients could get during the run.
	CPUShare float64 `json:"cpuShare"`
	// Latencies has all those of steady puts, so that a percentile can span several runs.
	Latencies []float64 `json:"latenciesMs,omitempty"`
}

// load is one run.
type load struct {
	name      string
	kind      string
	keys      int
	deadline  time.Duration
	end       time.Time
	running   sync.WaitGroup
	mutex     sync.Mutex
	sent      int
	beforeEnd int
	outcomes  map[string]int
	latencies []time.Duration
	// The used part of the processor time.
	cpuShare float64
	// events is the number that all watchers received together, or that of the listed keys.
	events int64
}

func main() {
	endpoints := flag.String("endpoints", "127.0.0.1:2379", "client addresses, separated by commas")
	runs := flag.String("runs", "put:32,put:1000/s",
		"separated by commas: put, get, serializable, mixed (puts and gets), renew (leases) or a pattern of patterns.go, and the number in flight or the rate per second; "+
			"watch or resume and the number of watchers; follow and the rate of puts whose changes are watched; failover and the process id of the leader; mutex and the number of sessions; fill or objects and the number of keys. "+
			"list or keylist (whole lists of the objects) or grouplist (a fifth) and 1; beside and the rate of puts beside a client that lists; everyday and the rate of puts; expire or keepalive and the number of leases; a kind of holdings.go and their number. "+
			"steady and the rate of puts that continue until steady:0; readback and the number of gets in flight that check those puts. "+
			"With -, each line of standard input has one run and its length in seconds")
	keys := flag.Int("keys", 10000, "number of keys that requests choose from")
	valueBytes := flag.Int("value", 256, "size of each value, in bytes")
	clients := flag.Int("clients", 2, "clients, each with connections of its own")
	deadline := flag.Duration("deadline", 10*time.Second, "how long a client waits for an answer")
	duration := flag.Duration("duration", 5*time.Second, "length of each run")
	shapeNumber := flag.Int("shape", 0, "chooses the keys and sizes of objects, and the pages and churn of lists")
	objectBytes := flag.Int("object", 0, "size of each object, in bytes, instead of that of the shape")
	chosen := flag.String("keyspace", "", "the keyspace of Holdfast that all calls choose")
	certificates := flag.String("tls", "", "a directory with ca.pem, cert.pem and key.pem, for mutual TLS")
	password := flag.String("password", "", "log in as root with this password")
	isRandom := flag.Bool("random", false, "put random bytes, which no store can compress")
	isHalfRandom := flag.Bool("half-random", false, "put values of which only the first half is random")
	links := flag.String("relay", "", "instead of a load, delay the traffic between members: a network of relay.go, as JSON")
	tun := flag.String("tun", "", "instead of a load, delay and drop packets: a router of tun.go, as JSON")
	gray := flag.String("gray", "", "instead of the runs, record the clients of gray.go: a plan, as JSON")
	flag.Parse()
	if *tun != "" {
		routePackets(*tun)
		return
	}
	if *gray != "" {
		recordGray(*gray)
		return
	}
	if *links != "" {
		relay(*links)
		return
	}
	shape = shapes[*shapeNumber%len(shapes)]
	if *objectBytes > 0 {
		shape.bytesMin, shape.bytesMax = *objectBytes, *objectBytes
	}
	value = strings.Repeat("v", *valueBytes)
	if *isRandom {
		nextValue = func() string { return randomBytes(*valueBytes) }
	}
	if *isHalfRandom {
		nextValue = func() string { return randomBytes(*valueBytes/2) + value[*valueBytes/2:] }
	}
	// Less garbage collection, so that the clients can send more.
	debug.SetGCPercent(400)

	config := loadTLS(*certificates)
	connected, err := connect(strings.Split(*endpoints, ","), *clients, keyspace(*chosen), config, *password)
	if err != nil {
		log.Fatal(err)
	}
	dial = func() (*grpc.ClientConn, error) {
		secure := insecure.NewCredentials()
		if config != nil {
			secure = credentials.NewTLS(config)
		}
		return grpc.NewClient(connected[0].Endpoints()[0], grpc.WithTransportCredentials(secure))
	}
	perform := func(name string, duration time.Duration) {
		kind, amount, _ := strings.Cut(name, ":")
		run := &load{name: name, kind: kind, keys: *keys, deadline: *deadline, outcomes: map[string]int{}}
		seconds, err := run.on(connected, amount, duration)
		if err != nil {
			log.Fatalf("-runs: %v", err)
		}
		line, err := json.Marshal(run.report(seconds))
		if err != nil {
			log.Fatal(err)
		}
		fmt.Fprintln(os.Stdout, string(line))
	}
	if *runs != "-" {
		for _, name := range strings.Split(*runs, ",") {
			perform(name, *duration)
		}
		return
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var name string
		var seconds float64
		if _, err := fmt.Sscan(lines.Text(), &name, &seconds); err != nil {
			log.Fatalf("expected a run and its seconds, found %q: %v", lines.Text(), err)
		}
		perform(name, time.Duration(seconds*float64(time.Second)))
	}
}

func cpuTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		log.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// keyspace adds its name to the metadata of each call.
type keyspace string

func (name keyspace) GetRequestMetadata(context.Context, ...string) (map[string]string, error) {
	return map[string]string{"holdfast-keyspace": string(name)}, nil
}

func (keyspace) RequireTransportSecurity() bool { return false }

func loadTLS(directory string) *tls.Config {
	if directory == "" {
		return nil
	}
	own, err := tls.LoadX509KeyPair(directory+"/cert.pem", directory+"/key.pem")
	authority, readErr := os.ReadFile(directory + "/ca.pem")
	if err := errors.Join(err, readErr); err != nil {
		log.Fatalf("-tls: %v", err)
	}
	trusted := x509.NewCertPool()
	trusted.AppendCertsFromPEM(authority)
	return &tls.Config{Certificates: []tls.Certificate{own}, RootCAs: trusted}
}

// connect returns the clients. Each has sent one request.
func connect(endpoints []string, clients int, chosen keyspace, secure *tls.Config, password string) ([]*clientv3.Client, error) {
	var options []grpc.DialOption
	if chosen != "" {
		options = append(options, grpc.WithPerRPCCredentials(chosen))
	}
	user := ""
	if password != "" {
		user = "root"
	}
	connected := make([]*clientv3.Client, clients)
	for at := range connected {
		client, err := clientv3.New(clientv3.Config{
			Endpoints: endpoints, DialTimeout: connectTimeout, Logger: zap.NewNop(), DialOptions: options, TLS: secure,
			Username: user, Password: password,
		})
		if err != nil {
			return nil, err
		}
		ctx, cancel := context.WithTimeout(context.Background(), connectTimeout)
		_, err = client.Get(ctx, "warm")
		cancel()
		if err != nil {
			return nil, fmt.Errorf("client %d: %w", at, err)
		}
		connected[at] = client
	}
	return connected, nil
}

// on runs the load and returns the seconds to which its rates refer.
func (run *load) on(connected []*clientv3.Client, amount string, duration time.Duration) (float64, error) {
	text, isRate := strings.CutSuffix(amount, "/s")
	number, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return 0, err
	}
	if run.kind == "renew" && leases == nil {
		if leases, err = grantLeases(connected[0], leaseCount, func() int64 { return leaseSeconds }); err != nil {
			return 0, err
		}
	}
	start, used := time.Now(), cpuTime()
	run.end = start.Add(duration)
	clients := len(connected)
	if holdings[run.kind] != nil {
		run.hold(connected, int(number))
		return time.Since(start).Seconds(), nil
	}
	switch run.kind {
	case "watch":
		return run.watch(connected, int(number), duration)
	case "resume":
		err := run.resume(connected, int(number), duration)
		return time.Since(start).Seconds(), err
	case "follow":
		err := run.follow(connected, number)
		return time.Since(start).Seconds(), err
	case "everyday":
		return duration.Seconds(), run.everyday(connected, number)
	case "steady":
		err := run.steady(connected, number)
		return time.Since(steadyPuts.since).Seconds(), err
	case "readback":
		run.readBack(connected[0], int(number))
		return time.Since(start).Seconds(), nil
	case "failover":
		err := run.failover(connected[0], int(number))
		return time.Since(start).Seconds(), err
	case "fill":
		run.fill(connected, int(number), func(at int) clientv3.Op { return clientv3.OpPut(keyOf(at), nextValue()) })
		return time.Since(start).Seconds(), nil
	case "list":
		run.listAll(connected)
		return time.Since(start).Seconds(), nil
	case "grouplist":
		run.add(run.listGroup(connected[0]), time.Since(start))
		run.events = int64(run.keys / groups)
		return time.Since(start).Seconds(), nil
	case "keylist":
		run.listAll(connected, clientv3.WithKeysOnly())
		return time.Since(start).Seconds(), nil
	case "keepalive":
		err := keepAlive(connected, int(number))
		return time.Since(start).Seconds(), err
	case "expire":
		err := run.expire(connected, int(number))
		return time.Since(start).Seconds(), err
	case "beside":
		// The lists have connections of their own.
		lister := connected[0]
		connected, clients = connected[1:], clients-1
		defer run.inBackground(func() error { return run.listGroup(lister) })()
	case "objects":
		run.createObjects(connected, int(number))
		return time.Since(start).Seconds(), nil
	}
	run.running.Go(func() {
		time.Sleep(duration)
		run.cpuShare = float64(cpuTime()-used) / float64(duration) / float64(runtime.GOMAXPROCS(0))
	})
	if isRate {
		for _, client := range connected {
			run.running.Go(func() { run.send(client, number/float64(clients)) })
		}
		run.running.Wait()
		return duration.Seconds(), nil
	}
	for worker := range int(number) {
		run.running.Go(func() { run.repeat(connected[worker%clients]) })
	}
	run.running.Wait()
	return time.Since(start).Seconds(), nil
}

// send sends requests at random times until the end, on average `rate` per second.
func (run *load) send(client *clientv3.Client, rate float64) {
	next := time.Now()
	for {
		next = next.Add(time.Duration(rand.ExpFloat64() / rate * float64(time.Second)))
		if next.After(run.end) {
			return
		}
		time.Sleep(time.Until(next))
		run.running.Go(func() { run.ask(client) })
	}
}

// repeat sends one request after the other until the end.
func (run *load) repeat(client *clientv3.Client) {
	if run.kind == "mutex" {
		run.contend(client)
		return
	}
	for time.Now().Before(run.end) {
		run.ask(client)
	}
}

// value is what each put writes.
var value string

var nextValue = func() string { return value }

func (run *load) ask(client *clientv3.Client) {
	key := keyOf(rand.IntN(run.keys))
	kind := run.kind
	if kind == "mixed" {
		kind = []string{"put", "get"}[rand.IntN(2)]
	}
	run.measure(func(ctx context.Context) (err error) {
		switch kind {
		case "put", "beside":
			_, err = client.Put(ctx, key, nextValue())
		case "get":
			_, err = client.Get(ctx, key)
		case "serializable":
			_, err = client.Get(ctx, key, clientv3.WithSerializable())
		case "renew":
			_, err = client.KeepAliveOnce(ctx, leases[rand.IntN(len(leases))])
		default:
			pattern, isKnown := patterns[kind]
			if !isKnown {
				log.Fatalf("-runs: unknown request %q", kind)
			}
			err = pattern(ctx, client, run.keys)
		}
		return err
	})
}

func (run *load) measure(request func(context.Context) error) {
	ctx, cancel := context.WithTimeout(context.Background(), run.deadline)
	defer cancel()
	start := time.Now()
	err := request(ctx)
	latency := time.Since(start)
	if err == nil && latency > run.deadline {
		// The context of a busy client ends too late.
		err = context.DeadlineExceeded
	}
	run.add(err, latency)
}

func keyOf(number int) string {
	return fmt.Sprintf("load/%08d", number)
}

func (run *load) add(err error, latency time.Duration) {
	code := codeOf(err)
	run.mutex.Lock()
	defer run.mutex.Unlock()
	run.sent++
	run.outcomes[code]++
	if err == nil {
		run.latencies = append(run.latencies, latency)
		if time.Now().Before(run.end) {
			run.beforeEnd++
		}
	} else if run.outcomes[code] == 1 {
		log.Printf("%s: the first %s: %v", run.name, code, err)
	}
}

func codeOf(err error) string {
	if errors.Is(err, context.DeadlineExceeded) {
		return codes.DeadlineExceeded.String()
	}
	var typed interface{ Code() codes.Code }
	if errors.As(err, &typed) {
		return typed.Code().String()
	}
	return status.Code(err).String()
}

func (run *load) report(seconds float64) Report {
	slices.Sort(run.latencies)
	succeeded := len(run.latencies)
	answered := float64(succeeded)
	if run.kind == "watch" || run.events > 0 {
		answered = float64(run.events)
	}
	var latencies []float64
	if run.kind == "steady" {
		for _, latency := range run.latencies {
			latencies = append(latencies, float64(latency.Microseconds())/1000)
		}
	}
	return Report{
		Seconds: seconds, Offered: float64(run.sent) / seconds, Answered: answered / seconds, Failed: run.sent - succeeded,
		Sustained: float64(run.beforeEnd) / seconds, Outcomes: run.outcomes, P50: run.percentile(0.5), P99: run.percentile(0.99),
		CPUShare: run.cpuShare, Latencies: latencies,
	}
}

func (run *load) percentile(part float64) float64 {
	if len(run.latencies) == 0 {
		return 0
	}
	at := min(int(part*float64(len(run.latencies))), len(run.latencies)-1)
	return float64(run.latencies[at].Microseconds()) / 1000
}
