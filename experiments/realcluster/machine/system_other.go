//go:build !linux

package machine

import (
	"context"
	"time"
)

// alarm is a timer of the Go runtime.
type alarm struct {
	ctx   context.Context
	timer *time.Timer
}

func newAlarm(ctx context.Context) (*alarm, error) { return &alarm{ctx, time.NewTimer(0)}, nil }

func (a *alarm) set(d time.Duration) { a.timer.Reset(d) }

func (a *alarm) wait() bool {
	select {
	case <-a.timer.C:
		return true
	case <-a.ctx.Done():
		return false
	}
}

// InMemory reports whether dir is known to be on a file system without a disk, where a sync does nothing.
func InMemory(string) bool { return false }

func affinity() []int     { return nil }
func inode(string) uint64 { return 0 }
