package station_test

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/internal/kernel/station"
)

// diskBench is a disk on a machine with one CPU. Its times are in milliseconds.
type diskBench struct {
	*station.Disk
	loop   *event.Loop
	hDone  event.HandlerID
	done   []int64 // by write; 0 until it completes
	shares time.Duration
}

func newDiskBench(cfg station.DiskConfig) *diskBench {
	b := &diskBench{loop: event.New()}
	b.Disk = station.NewDisk(b.loop, cfg)
	cpu := station.NewCPU(b.loop, 1)
	b.UseCPU(func(work time.Duration) event.Time {
		_, done := cpu.Submit(work)
		return done
	})
	b.hDone = b.loop.Handle("done", func(i uint64) {
		b.done[i] = b.loop.Now().Sub(0).Milliseconds()
		b.shares += b.LastShare()
	})
	return b
}

func (b *diskBench) runUntil(at event.Time) { b.loop.RunUntil(at * event.Time(time.Millisecond)) }

func (b *diskBench) write(log int) {
	b.WriteLog(log, 4, b.hDone, uint64(len(b.done)))
	b.done = append(b.done, 0)
}

func (b *diskBench) wantDone(t *testing.T, want ...int64) {
	t.Helper()
	b.runUntil(1000)
	if !slices.Equal(b.done, want) {
		t.Errorf("the writes complete at %v, want %v", b.done, want)
	}
}

var tenMilliseconds = rng.Constant(10 * time.Millisecond)

func TestTwoSimultaneousWrites(t *testing.T) {
	const cpu = 6 * time.Millisecond
	for name, c := range map[string]struct {
		cfg                 station.DiskConfig
		first, second, busy int64
	}{
		"two syncs":  {station.DiskConfig{Sync: tenMilliseconds, Syncs: 2}, 30, 40, 40},
		"CPU":        {station.DiskConfig{Sync: tenMilliseconds, CPU: cpu}, 16, 26, 20},
		"free syncs": {station.DiskConfig{Syncs: 2, CPU: cpu}, 10, 12, 0},
		"parallel":   {station.DiskConfig{Sync: tenMilliseconds, Parallel: true}, 10, 10, 10},
		"bandwidth":  {station.DiskConfig{Sync: tenMilliseconds, Parallel: true, BytesPerSecond: 1000}, 14, 18, 18},
		"all":        {station.DiskConfig{Sync: tenMilliseconds, Parallel: true, Syncs: 2, CPU: cpu}, 26, 28, 24},
	} {
		t.Run(name, func(t *testing.T) {
			b := newDiskBench(c.cfg)
			b.write(0)
			b.write(1)
			b.wantDone(t, c.first, c.second)
			if s := b.Stats(); s.Busy.Milliseconds() != c.busy || s.Busy != b.shares || s.Bytes != 8 {
				t.Errorf("%d bytes in %v, of which %v is charged: want 8 in %d ms", s.Bytes, s.Busy, b.shares, c.busy)
			}
		})
	}
}

func TestSlowParallelSyncDelaysOnlyItsLog(t *testing.T) {
	b := newDiskBench(station.DiskConfig{Sync: tenMilliseconds, Parallel: true})
	b.SlowBy(5)
	b.write(0)
	b.SlowBy(1)
	b.write(0)
	b.write(1)
	b.wantDone(t, 50, 50, 10)
}

// The new write reuses the memory of the lost one, whose events are still pending.
func TestCrashInEveryStepOfAWrite(t *testing.T) {
	for _, parallel := range []bool{false, true} {
		for at, next := range map[event.Time]int64{1: 28, 5: 31, 13: 40, 20: 46, 25: 52} {
			b := newDiskBench(station.DiskConfig{Sync: tenMilliseconds, Parallel: parallel, Syncs: 2, CPU: 6 * time.Millisecond})
			b.write(0)
			b.runUntil(at)
			b.Crash()
			b.write(0)
			b.wantDone(t, 0, next)
		}
	}
}
