package main

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"sync"
	"time"
)

// network describes the links between the members n1, n2, and so on.
type network struct {
	// The relay passes the connections of Listen[i] on to Targets[i].
	Listen, Targets []string
	// RttMs has the round trips of the pairs n1-n2, n1-n3, n2-n3, n1-n4, and so on. The list repeats.
	RttMs    []float64
	JitterMs float64
	// Mbits limits each direction of each pair. 0 means no limit.
	Mbits float64
}

// link is one direction between two members. All their connections share its queue.
type link struct {
	sync.Mutex
	freeAt time.Time
}

type packet struct {
	buffer *[packetBytes]byte
	length int
	due    time.Time
}

const (
	packetBytes = 64 * 1024
	packetsMax  = 1024
)

var (
	buffers    = sync.Pool{New: func() any { return new([packetBytes]byte) }}
	processID  = regexp.MustCompile(`pid=(\d+)`)
	memberName = regexp.MustCompile(`--name=n(\d+)`)
)

// relay delays the traffic between members until standard input ends. Many kernels lack netem, which would do that too.
func relay(description string) {
	var links network
	if err := json.Unmarshal([]byte(description), &links); err != nil {
		log.Fatalf("-relay: %v", err)
	}
	count := len(links.Listen)
	queues := make([]link, count*count)
	for to, address := range links.Listen {
		listener, err := net.Listen("tcp", address)
		if err != nil {
			log.Fatal(err)
		}
		go func() {
			for {
				caller, err := listener.Accept()
				if err != nil {
					log.Fatal(err)
				}
				go links.connect(caller, to, queues)
			}
		}()
	}
	fmt.Println("{}")
	io.Copy(io.Discard, os.Stdin)
}

func (links network) connect(caller net.Conn, to int, queues []link) {
	target, err := net.Dial("tcp", links.Targets[to])
	if err != nil {
		caller.Close()
		return
	}
	from := 0
	if len(links.RttMs) > 1 || links.Mbits > 0 {
		from = memberOf(caller)
	}
	low, high, count := min(from, to), max(from, to), len(links.Listen)
	delayMs := links.RttMs[(high*(high-1)/2+low)%len(links.RttMs)] / 2
	go links.pass(caller, target, delayMs, &queues[from*count+to])
	links.pass(target, caller, delayMs, &queues[to*count+from])
}

// memberOf finds the member that has opened a connection. All members have the same IP address.
func memberOf(caller net.Conn) int {
	sockets, _ := exec.Command("ss", "-Htnp", "src", caller.RemoteAddr().String(), "dst", caller.LocalAddr().String()).Output()
	if process := processID.FindSubmatch(sockets); process != nil {
		command, _ := os.ReadFile("/proc/" + string(process[1]) + "/cmdline")
		if name := memberName.FindSubmatch(command); name != nil {
			number, _ := strconv.Atoi(string(name[1]))
			return number - 1
		}
	}
	// The caller has closed the connection already.
	return 0
}

func (links network) pass(from, to net.Conn, delayMs float64, queue *link) {
	packets := make(chan packet, packetsMax)
	defer close(packets)
	go func() {
		defer to.Close()
		for next := range packets {
			time.Sleep(time.Until(next.due))
			to.Write(next.buffer[:next.length])
			buffers.Put(next.buffer)
		}
	}()
	for {
		buffer := buffers.Get().(*[packetBytes]byte)
		length, err := from.Read(buffer[:])
		if err != nil {
			return
		}
		delay := time.Duration((delayMs + rand.Float64()*links.JitterMs) * float64(time.Millisecond))
		packets <- packet{buffer, length, queue.sentAt(length, links.Mbits).Add(delay)}
	}
}

func (queue *link) sentAt(bytes int, mbits float64) time.Time {
	now := time.Now()
	if mbits == 0 {
		return now
	}
	queue.Lock()
	defer queue.Unlock()
	if queue.freeAt.Before(now) {
		queue.freeAt = now
	}
	queue.freeAt = queue.freeAt.Add(time.Duration(float64(8*bytes) / mbits * float64(time.Microsecond)))
	return queue.freeAt
}
