package external

import (
	"errors"
	"os/exec"
	"runtime"
	"slices"
	"sync"
	"time"
)

// The supervisor is a goroutine that starts the children and times their calls. A run cannot do either itself: on
// hashicorp/raft it has only a virtual clock, and Linux kills a child when the thread that has started it ends.
var supervisor struct {
	once   sync.Once
	starts chan *exec.Cmd
	ready  chan started

	mu       sync.Mutex // held during a start
	children []*child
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
		s.starts, s.ready = make(chan *exec.Cmd), make(chan started)
		go func() {
			runtime.LockOSThread()
			for cmd := range s.starts {
				process, err := startTree(cmd)
				s.ready <- started{process, err}
			}
		}()
		go func() {
			for range time.Tick(tickEvery) {
				s.mu.Lock()
				for _, c := range s.children {
					c.tick(tickEvery)
				}
				s.mu.Unlock()
			}
		}()
	})
}

// supervise starts the process of c.
func supervise(c *child, cmd *exec.Cmd) error {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return errors.New("the command has ended")
	}
	s.starts <- cmd
	result := <-s.ready
	if result.err == nil {
		c.process, s.children = result.process, append(s.children, c)
	}
	return result.err
}

// release ends the process of c.
func release(c *child) {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	s.children = slices.DeleteFunc(s.children, func(other *child) bool { return other == c })
	c.process.end()
}

// stopSupervising ends all children, and lets no other start.
func stopSupervising() {
	s := &supervisor
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.children {
		c.process.end()
	}
	s.children, s.stopped = nil, true
}

// processTree is a child with the processes that it starts, as a wrapper script does.
type processTree struct {
	kill func()        // kills all of them; only its first call has an effect
	wait func() string // waits for the child, and says how it has ended
}

func newProcessTree(cmd *exec.Cmd, kill func()) *processTree {
	return &processTree{sync.OnceFunc(kill), sync.OnceValue(func() string {
		_ = cmd.Wait() // See ProcessState.
		return cmd.ProcessState.String()
	})}
}

func (t *processTree) end() {
	t.kill()
	t.wait()
}
