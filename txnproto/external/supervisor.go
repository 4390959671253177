package external

import (
	"errors"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"interleave/internal/base/busytime"
	"interleave/internal/base/sandbox"
	"interleave/internal/base/tempdir"
)

// The supervisor is a goroutine that starts the children and times their calls. A run cannot do either itself: on
// hashicorp/raft it has only a virtual clock, and Linux kills a child when the thread that has started it ends.
var supervisor struct {
	once   sync.Once
	starts chan func() (*processTree, error)
	ready  chan started

	mu       sync.Mutex // held during a start
	children []*supervised
	removals []func() // of the temporary directories
	stopped  bool
}

type started struct {
	process *processTree
	err     error
}

// tickEvery is the resolution of the time limits. Counting ticks leaves out the time in which this process is suspended.
const tickEvery = 500 * time.Millisecond

// startSupervising must first be called outside a testing/synctest bubble.
func startSupervising() {
	s := &supervisor
	s.once.Do(func() {
		s.starts, s.ready = make(chan func() (*processTree, error)), make(chan started)
		go func() {
			runtime.LockOSThread()
			for start := range s.starts {
				process, err := start()
				s.ready <- started{process, err}
			}
		}()
		go func() {
			for range busytime.Tick(tickEvery) {
				s.mu.Lock()
				for _, c := range s.children {
					c.tick(tickEvery)
				}
				s.mu.Unlock()
			}
		}()
	})
}

// supervised is a process whose calls have a time limit.
type supervised struct {
	process *processTree
	output  *os.File                       // what it prints to, or nil
	sandbox *sandbox.Sandbox               // or nil
	excess  atomic.Pointer[sandbox.Excess] // the limit of the sandbox for which it was killed

	// patience is the time that is left for the current call, or 0 if there is none. The supervisor counts it down.
	patience atomic.Int64
	timedOut atomic.Bool
	limit    time.Duration // of the current call

	meter    busytime.Meter
	lastLeft int64 // patience after the last tick
}

// await gives the child so long to complete a call, and returns the function that ends the wait.
func (c *supervised) await(limit time.Duration) func() {
	c.limit = limit
	c.patience.Store(int64(limit))
	return func() { c.patience.Store(0) }
}

// tick takes time from the current call, and kills the child if none is left.
func (c *supervised) tick(elapsed time.Duration) {
	left := c.patience.Load()
	if left <= 0 || c.output != nil && isBlocked(c.output) {
		return // It may be waiting for the user to read on.
	}
	if left == c.lastLeft { // Few calls outlast a tick, and only those are worth measuring.
		c.meter.Pid = c.process.cmd.Process.Pid
		elapsed = c.meter.Charge(elapsed)
	}
	if c.lastLeft = left - int64(elapsed); c.patience.CompareAndSwap(left, c.lastLeft) && c.lastLeft <= 0 {
		c.timedOut.Store(true)
		c.process.kill()
	}
}

var errStopped = errors.New("the command has ended")

// supervise starts the process of c.
func supervise(c *supervised, cmd *exec.Cmd) error {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return errStopped
	}
	s.starts <- func() (*processTree, error) { return c.start(cmd) }
	result := <-s.ready
	if result.err == nil {
		c.process, s.children = result.process, append(s.children, c)
	}
	return result.err
}

// start runs on the supervisor's goroutine. In a sandbox, all that the child has started ends as soon as the child does.
func (c *supervised) start(cmd *exec.Cmd) (*processTree, error) {
	if c.sandbox == nil {
		return startTree(cmd, cmd.Start)
	}
	var watch func() sandbox.Excess
	tree, err := startTree(cmd, func() (err error) {
		watch, err = c.sandbox.Start(cmd)
		return err
	})
	if err == nil {
		go func() {
			if excess := watch(); excess != "" {
				c.excess.Store(&excess)
			}
			tree.kill()
		}()
	}
	return tree, err
}

// release ends the process of c.
func release(c *supervised) {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	s.children = slices.DeleteFunc(s.children, func(other *supervised) bool { return other == c })
	c.process.end()
}

// temporaryDirectory creates a directory that Close removes.
func temporaryDirectory() (string, error) {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return "", errStopped
	}
	dir, remove, err := tempdir.New(resolved(os.TempDir()))
	if err == nil {
		s.removals = append(s.removals, remove)
	}
	return dir, err
}

// Close ends all children and compilers, even during a call, and removes what was compiled. The process must exit afterwards.
func Close() {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.children {
		c.process.end()
	}
	for _, remove := range s.removals {
		remove()
	}
	s.children, s.removals, s.stopped = nil, nil, true
}

// processTree is a child with the processes that it starts, as a wrapper script does.
type processTree struct {
	cmd  *exec.Cmd
	kill func()        // kills all of them; only its first call has an effect
	wait func() string // waits for the child, and says how it has ended
}

func newProcessTree(cmd *exec.Cmd, kill func()) *processTree {
	return &processTree{cmd, sync.OnceFunc(kill), sync.OnceValue(func() string {
		_ = cmd.Wait() // See ProcessState.
		return cmd.ProcessState.String()
	})}
}

func (t *processTree) end() {
	t.kill()
	t.wait()
}
