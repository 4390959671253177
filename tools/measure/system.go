package main

import (
	"context"
	"encoding/binary"
	"fmt"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// system is a kind of server.
type system struct {
	name      string
	protocols []string          // that model it; the first is the default
	topology  map[string]string // settings that describe its cluster
	// alsoSupported are the settings that its clients follow, beside those in supported.
	alsoSupported []string
	// check refuses a run that its clients cannot execute.
	check func(*spec.Run) error
	// installed returns the name and version of the server, or says how to install it.
	installed func() (string, error)
	// start returns a cluster in dir that holds the initial rows of w, and is reached through n.
	start func(ctx context.Context, dir string, n *network, run *spec.Run, w txnproto.Workload) (cluster, error)
}

var systems = []*system{&etcdSystem, &postgresSystem}

// cluster is the running servers of one system.
type cluster interface {
	// connect returns a client's session, which lasts until ctx is done.
	connect(ctx context.Context, id txnproto.ClientID) (session, error)
	// rows returns the committed rows in key order. Initial rows have version 0.
	rows(ctx context.Context) ([]txnproto.Row, error)
	// firstLeader returns the server that led the first shard at the start.
	firstLeader() *process
	stop()
}

// faultInjector is implemented by the clusters whose system accepts a fault plan.
type faultInjector interface {
	// inject starts a fault. It returns the server affected, and the function that heals it.
	inject(f fault.Fault) (target string, heal func() error)
}

// session is one client's connections.
type session interface {
	// serve executes the attempts of a request until terminal.nextAttempt reports false.
	serve(t *terminal) error
	// ping makes a round trip that accesses no row.
	ping() error
}

// transaction is an attempt in a real system.
type transaction interface {
	// execute returns one row for each operation. That of a write is ignored.
	execute(ops []txnproto.Op) ([]txnproto.Row, error)
}

// abortError is the error of an attempt that may be retried.
type abortError txnproto.AbortReason

func (e abortError) Error() string { return "aborted: " + txnproto.AbortReason(e).String() }

// valueBytes is the size of a value without its padding.
const valueBytes = 8

// encodeValue pads v to the workload's row size.
func encodeValue(v txnproto.Value, size int) []byte {
	b := make([]byte, max(size, valueBytes))
	binary.BigEndian.PutUint64(b, uint64(v))
	return b
}

func decodeValue(b []byte) (txnproto.Value, error) {
	if len(b) < valueBytes {
		return 0, fmt.Errorf("a row has %d bytes: want at least %d", len(b), valueBytes)
	}
	return txnproto.Value(binary.BigEndian.Uint64(b)), nil
}

// pause waits for d, and reports false if ctx ends first. It is less precise than a timer.
func pause(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}
