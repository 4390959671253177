// Package memlimit finds out how much memory the process may use. It decides only whether work
// starts or is abandoned: no result depends on it.
package memlimit

import (
	"fmt"
	"math"
	"os"
	"runtime/metrics"
	"strconv"
	"time"
)

// Variable is the environment variable that replaces the detected Shared limit, in megabytes.
const Variable = "SIMULATE_MEMORY_MB"

// System is the Source of the limit that the machine's free memory sets.
const System = "system memory"

// Bytes is an amount of memory.
type Bytes int64

// Decimal units, as String prints them.
const (
	KB Bytes = 1e3
	MB Bytes = 1e6
	GB Bytes = 1e9
)

// String rounds to MB, GB or TB.
func (b Bytes) String() string {
	switch {
	case b < GB:
		return fmt.Sprintf("%d MB", b/MB)
	case b < 1000*GB:
		return fmt.Sprintf("%.1f GB", float64(b)/1e9)
	default:
		return fmt.Sprintf("%.1f TB", float64(b)/1e12)
	}
}

// Limit is a bound on the memory of this process.
type Limit struct {
	Source string // what imposes it; empty if there is no bound
	Held   Bytes  // by the process, which can reuse it
	Free   Bytes  // beyond Held
}

var unlimited = Limit{Free: math.MaxInt64}

// Available is the size that the process can reach.
func (l Limit) Available() Bytes { return l.Held + l.Free }

// String describes the limit, to follow "more than".
func (l Limit) String() string {
	if l.Source == "" {
		return "the available memory"
	}
	return fmt.Sprintf("the %v available (%s)", l.Available(), l.Source)
}

func tighter(a, b Limit) Limit {
	if b.Available() < a.Available() {
		return b
	}
	return a
}

// Tightest returns the lower of PerProcess and Shared.
func Tightest() Limit { return tighter(PerProcess(), Shared()) }

// Shared returns the limit that this process shares with its children.
func Shared() Limit {
	if size, err := Configured(); err == nil && size > 0 {
		return fixed(Variable, size)
	}
	return system()
}

// Configured returns the value of Variable, or 0 if it is not set.
func Configured() (Bytes, error) {
	text := os.Getenv(Variable)
	if text == "" {
		return 0, nil
	}
	n, err := strconv.ParseInt(text, 10, 32)
	if err != nil || n < 1 {
		return 0, fmt.Errorf("%s: %q is not allowed: want an integer from 1 to %d", Variable, text, math.MaxInt32)
	}
	return Bytes(n) * MB, nil
}

// fixed is a limit whose other users are unknown.
func fixed(source string, size Bytes) Limit {
	_, held := usage()
	return Limit{source, held, size - held}
}

// usage returns what the Go runtime has mapped, and how much of that it has not released.
func usage() (mapped, held Bytes) {
	s := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(s)
	mapped = Bytes(s[0].Value.Uint64())
	return mapped, mapped - Bytes(s[1].Value.Uint64())
}

// AwaitExhaustion blocks until the process has grown to within 3 % of the Shared limit, and
// returns that limit. The margin lets the caller exit before the kernel kills the process.
func AwaitExhaustion() Limit {
	const (
		interval = 20 * time.Millisecond
		// Pages count against the limit when they are first written, some time after allocation.
		settling = 5 * time.Second
		// A process of this size is not the cause of a shortage.
		small = 150 * MB
		// Reading the limit takes many system calls, so it is read less often while much is free.
		perInterval, maxIntervals = 256 * MB, 25
	)
	var before Bytes
	var grew time.Time
	for ; ; time.Sleep(interval) {
		_, held := usage()
		if held > max(before, small) {
			grew = time.Now()
		}
		before = held
		if time.Since(grew) > settling {
			continue
		}
		l := Shared()
		if l.Free < l.Available()/32 {
			return l
		}
		time.Sleep(interval * time.Duration(min((l.Free-l.Available()/32)/perInterval, maxIntervals)))
	}
}
