package commit

import (
	"errors"
	"time"

	"interleave/txnproto"
)

// System makes a controller a complete transaction system, such as Spanner. It brings its own commit
// protocol, and fixes the settings that are part of its design. Put it in txnproto.Protocol.System, and
// test it with conformance.RunSystem.
//
// The controller and the role of a term are created for each other; see Env.Controller. The role may
// call the controller's txnproto.Host. The controller may call the role's Network, State and Clock,
// and Log.Append, none of which calls back.
//
// Make the system's longest timeout a duration parameter, because the progress check allows for twice the longest
// of those.
//
// The last column names a package in txnproto/internal/builtin/systems that uses each feature:
//
//	validation when a log entry is applied        Record.Guards                       etcd, the shortest
//	a client that coordinates the commit          Driver                              percolator
//	a client that resolves locks                  Interceptor, Session.SendOutOfBand  percolator
//	locks for buffered writes, statement retries  Locker                              percolator (tidb)
//	timestamps from clocks                        LocalClock, System.ClockBound       spanner
//	data on every operation and reply             Interceptor, OpHandler              cockroach
//	reading a message before its writes execute   WriteHandler                        cockroach
//	heartbeats that must not pile up              Message.Series                      cockroach
//	heartbeats that bypass a busy CPU             MessageType.FailureDetection        foundationdb
//	processes outside the shards                  Protocol.Services, Service          foundationdb
//	their failover to another zone                ServiceType.Failover, SpareEnv      foundationdb
//	no wait for replicas or data disks            Protocol.Avoids                     foundationdb
type System struct {
	// Commit is the system's commit protocol. It is not registered, so --commit cannot select it.
	Commit *Protocol
	// Settings returns the fixed settings by name, such as "write-path": "buffered". They can be
	// timestamps, write-path, read-path, pipeline, logic and shards. It may be nil.
	Settings func(p txnproto.Params) map[string]string
	// ClockBound returns the largest error of any clock under which the system keeps its guarantee, given
	// --clock-skew. A run that exceeds it says so, and the fuzzer draws none. It is nil if the guarantee
	// does not depend on clocks.
	ClockBound func(p txnproto.Params, skew time.Duration) time.Duration
}

// Check implements txnproto.System.
func (s *System) Check() error {
	if s.Commit == nil {
		return errors.New("commit: System.Commit is nil")
	}
	return s.Commit.check()
}

// LocalClock is the physical clock of a client or a node. It exists if Setting.Timestamps is Clocks.
// Clock-jump faults move the clocks of nodes.
//
// A timestamp has the clock's nanoseconds in its high bits. The low bits are a client's number in
// its begin timestamps, and can serve as a logical counter: ts+1 is later than ts by less than 1 ns.
type LocalClock interface {
	// Read returns the current reading.
	Read() txnproto.Timestamp
	// Observe declares a timestamp in use that is not a reading, such as that of a hybrid logical clock.
	// Host.NewestTS covers it from then on, as a lease would.
	Observe(ts txnproto.Timestamp)
	// Skew bounds the error of every clock, in either direction, in the absence of faults.
	Skew() time.Duration
	// Add returns ts + d, or the earliest timestamp if that is later.
	Add(ts txnproto.Timestamp, d time.Duration) txnproto.Timestamp
	// Sub returns a − b, rounded up.
	Sub(a, b txnproto.Timestamp) time.Duration
}
