package process

import (
	"math"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
)

type settings struct {
	procs     int
	gcPercent int
	limit     int64
}

func current() settings {
	percent := []metrics.Sample{{Name: "/gc/gogc:percent"}}
	metrics.Read(percent)
	return settings{runtime.GOMAXPROCS(0), int(percent[0].Value.Uint64()), debug.SetMemoryLimit(-1)}
}

func TestSettingsFollowTheWorkInProgress(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	defer debug.SetGCPercent(debug.SetGCPercent(123))
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(1 << 40))
	own, running, alone := settings{2, 123, 1 << 40}, settings{2, gcPercent, 1 << 40}, settings{1, -1, math.MaxInt64}
	expect := func(work string, want settings) {
		t.Helper()
		if got := current(); got != want {
			t.Errorf("%s: settings are %+v, want %+v", work, got, want)
		}
	}
	Tune()
	expect("before any run", own)
	endFirst := BeginRun(0)
	expect("one run", running)
	endBubble := BeginBubble()
	expect("one run in a bubble", alone)
	endSecond := BeginRun(0)
	expect("a second run", running)
	endSecond()
	expect("after the second run", alone)
	endBubble()
	expect("after the bubble", running)
	endFirst()
	expect("after all runs", own)
}

var sink []byte

func TestGarbageIsCollectedInABubble(t *testing.T) {
	Tune()
	defer BeginBubble()()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range 2 * maxGarbage >> 20 {
		sink = make([]byte, 1<<20)
		CollectIfDue()
	}
	runtime.ReadMemStats(&after)
	if n := after.NumGC - before.NumGC; n < 1 || n > 2*maxGarbage/minGarbage {
		t.Errorf("%d collections in %d MB of garbage", n, 2*maxGarbage>>20)
	}
}
