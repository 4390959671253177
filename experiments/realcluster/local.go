package realcluster

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"sync/atomic"
	"time"

	"interleave/experiments/realcluster/node"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/tempdir"
)

// child is a node process that this one has started.
type child struct {
	cmd     *exec.Cmd
	stderr  head
	exited  chan struct{}
	stopped atomic.Bool // this process has killed it
}

// head keeps the beginning of what is written to it, which is where a Go program says why it has crashed.
type head struct{ text []byte }

func (h *head) Write(p []byte) (int, error) {
	const most = 4096
	h.text = append(h.text, p[:min(len(p), most-len(h.text))]...)
	return len(p), nil
}

// Start returns a cluster on loopback, whose nodes write in dir, or in the system's temporary directory if that is "".
// command returns a process that calls node.Join, with the secret that it reads from its standard input.
func Start(ctx context.Context, o Options, dir string, command func(address, dir string) *exec.Cmd) (*Cluster, error) {
	secret := transport.NewSecret()
	key, err := transport.NewKey(secret)
	if err != nil {
		return nil, err
	}
	c, err := Listen(ctx, "127.0.0.1:0", key, o)
	if err != nil {
		return nil, err
	}
	c.dir = cmp.Or(dir, os.TempDir())
	for range o.Nodes {
		p := &child{cmd: command(c.Address().String(), c.dir), exited: make(chan struct{})}
		p.cmd.Stdin, p.cmd.Stderr = strings.NewReader(secret), &p.stderr
		if err := p.cmd.Start(); err != nil {
			_ = c.Close(err)
			return nil, fmt.Errorf("start a node: %w", err)
		}
		c.children = append(c.children, p)
		go func() {
			defer close(p.exited)
			_ = p.cmd.Wait() // See ProcessState.
			select {
			case <-c.complete: // The end of its connection fails the cluster, under the node's name.
			default:
				c.fail(p.failure())
			}
		}()
	}
	return c, nil
}

func (p *child) failure() error {
	text := strings.TrimRight("\n"+string(p.stderr.text), "\n")
	return fmt.Errorf("the node with process ID %d has ended (%v)%s", p.cmd.Process.Pid, p.cmd.ProcessState, text)
}

// reapChildren waits for the nodes to exit, kills those that do not, and removes what they have left.
func (c *Cluster) reapChildren() (crash error) {
	defer time.AfterFunc(node.StopLimit, func() {
		for _, p := range c.children {
			select {
			case <-p.exited:
			default:
				p.stopped.Store(true)
				_ = p.cmd.Process.Kill() // It may have exited just now.
			}
		}
	}).Stop()
	for _, p := range c.children {
		<-p.exited
		// A node exits with 1 when it is told of another's failure.
		if code := p.cmd.ProcessState.ExitCode(); code != 0 && code != 1 && !p.stopped.Load() {
			crash = cmp.Or(crash, p.failure())
		}
	}
	if c.children != nil {
		tempdir.RemoveAbandoned(c.dir)
	}
	return crash
}
