package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"math/rand/v2"
	"net/netip"
	"os"
	"runtime"
	"syscall"
	"time"
	"unsafe"
)

const (
	tunSetInterface = 0x400454ca // TUNSETIFF
	tunRawPackets   = 0x1001     // IFF_TUN | IFF_NO_PI
	ipHeaderBytes   = 20
	// A path drops packets beyond this backlog, as a real router does.
	pathPacketsMax = 16384
)

type delayedPacket struct {
	due   time.Time
	bytes []byte
}

// tunPath is one direction between two IPv4 addresses.
type tunPath struct {
	From, To      netip.Addr
	DelayMs, Loss float64
	queue         chan delayedPacket
}

// routePackets replaces netem. It creates a TUN device, and hands each packet back to the kernel late or never.
func routePackets(description string) {
	var router struct {
		Device string
		Paths  []tunPath
	}
	if err := json.Unmarshal([]byte(description), &router); err != nil {
		log.Fatalf("-tun: %v", err)
	}
	// Idle threads would spin, and take CPU time from the nodes.
	runtime.GOMAXPROCS(1)
	device := openTun(router.Device)
	paths := map[[2]netip.Addr]tunPath{}
	for _, path := range router.Paths {
		path.queue = make(chan delayedPacket, pathPacketsMax)
		paths[[2]netip.Addr{path.From, path.To}] = path
		go func() {
			for packet := range path.queue {
				time.Sleep(time.Until(packet.due))
				must(device.Write(packet.bytes))
			}
		}()
	}
	fmt.Println("ready")
	for buffer := make([]byte, 65536); ; {
		packet := buffer[:must(device.Read(buffer))]
		if len(packet) < ipHeaderBytes {
			continue
		}
		path, isKnown := paths[[2]netip.Addr{netip.AddrFrom4([4]byte(packet[12:])), netip.AddrFrom4([4]byte(packet[16:]))}]
		if !isKnown || rand.Float64() < path.Loss {
			continue
		}
		select {
		case path.queue <- delayedPacket{time.Now().Add(time.Duration(path.DelayMs * float64(time.Millisecond))), bytes.Clone(packet)}:
		default:
		}
	}
}

func openTun(name string) *os.File {
	descriptor := uintptr(must(syscall.Open("/dev/net/tun", syscall.O_RDWR|syscall.O_NONBLOCK, 0)))
	request := struct {
		name  [16]byte
		flags uint16
		_     [22]byte
	}{flags: tunRawPackets}
	copy(request.name[:], name)
	if _, _, errno := syscall.Syscall(syscall.SYS_IOCTL, descriptor, tunSetInterface, uintptr(unsafe.Pointer(&request))); errno != 0 {
		log.Fatalf("-tun: %v", errno)
	}
	return os.NewFile(descriptor, name)
}

func must[Result any](result Result, err error) Result {
	if err != nil {
		log.Panic(err)
	}
	return result
}
