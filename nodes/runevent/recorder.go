// Package runevent defines the events of a run's clients, nodes and Raft replicas, and records them.
//
//	nodes, hosts ──── messages, leaderships, waits, doubts ──►
//	Raft replicas ─── roles, logs, votes, appends ───────────► Recorder ── Recording ──► package replay
//	clients, faults ─ attempts, faults ──────────────────────►
//
// An event states only what is known when it happens, and is never revised. Two runs that are equal up to some time
// therefore have the same events up to that time. Package replay joins the events into intervals and states.
//
// Recording schedules nothing and draws no random number, so it does not change a run. Code that reports an event asks
// Recorder.On first, and builds the event only if the answer is true.
package runevent

import (
	"context"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Event is a fact and its time.
type Event struct {
	// At counts from the start of the clients, as the times of a fault plan do. It is negative during the first elections.
	At   time.Duration
	Fact Fact
}

// Cluster describes the system that a Recording is of.
type Cluster struct {
	Nodes    int
	Clients  int
	Replicas [][]txnproto.NodeID // by shard; the first is the shard's first leader
	Classes  []string            // the names of the workload's classes, by txnproto.ClassID
	// KeyName returns a key's name in the workload, such as "account 2". It is nil if keys have only numbers.
	KeyName func(txnproto.Key) string
}

// Recording is the events of one run.
type Recording struct {
	Cluster
	Events []Event // in the order in which they happened
	// End is when the measurement ended. Later events belong to the drain, in which faults heal and commits finish.
	End time.Duration
	// LimitReached says that the run had more events than the recorder's limit. Events then has only the earliest ones,
	// and End is at most the time of the last.
	LimitReached bool
}

// Recorder collects the events of one run. A nil *Recorder records nothing.
type Recorder struct {
	limit   int
	request txnproto.RequestID // 0: all requests
	loop    *event.Loop

	recording  Recording // its times are absolute until Recording is called
	start, end event.Time
	messages   MessageID
}

// NewRecorder returns a recorder that keeps the first limit events. An event takes about 130 bytes.
func NewRecorder(limit int) *Recorder { return &Recorder{limit: limit} }

// NewRequestRecorder is like NewRecorder, but keeps only the faults, the leaderships, and the attempts and doubts of one
// request.
func NewRequestRecorder(limit int, request txnproto.RequestID) *Recorder {
	return &Recorder{limit: limit, request: request}
}

type contextKey struct{}

// NewContext returns a context with which sim.Run reports its events to r. The context must serve only one run.
func NewContext(ctx context.Context, r *Recorder) context.Context {
	return context.WithValue(ctx, contextKey{}, r)
}

// FromContext returns the recorder of ctx, or nil.
func FromContext(ctx context.Context) *Recorder {
	r, _ := ctx.Value(contextKey{}).(*Recorder)
	return r
}

// On reports whether r takes events.
func (r *Recorder) On() bool { return r != nil && !r.recording.LimitReached }

// Detailed reports whether r also takes messages, waits, and the roles and logs of replicas.
func (r *Recorder) Detailed() bool { return r.On() && r.request == 0 }

// Follows reports whether r takes the attempts and doubts of a request.
func (r *Recorder) Follows(request txnproto.RequestID) bool {
	return r.On() && (r.request == 0 || r.request == request)
}

// Attach starts an empty recording of a cluster that runs on loop.
func (r *Recorder) Attach(loop *event.Loop, c Cluster) {
	*r = Recorder{limit: r.limit, request: r.request, loop: loop, recording: Recording{Cluster: c}, end: event.Never}
}

// Start reports that the clients start now.
func (r *Recorder) Start() { r.start = r.loop.Now() }

// Stop reports that the measurement ends now.
func (r *Recorder) Stop() { r.end = min(r.end, r.loop.Now()) }

// Add records that f happens now.
func (r *Recorder) Add(f Fact) {
	if len(r.recording.Events) == r.limit {
		r.recording.LimitReached = true
		r.Stop()
		return
	}
	r.recording.Events = append(r.recording.Events, Event{time.Duration(r.loop.Now()), f})
}

// Send gives m the next ID, records it, and returns the ID.
func (r *Recorder) Send(m MessageSent) MessageID {
	r.messages++
	m.ID = r.messages
	r.Add(m)
	return m.ID
}

// Recording returns the events. REQUIRES: the run has ended, and Recording has not been called before.
func (r *Recorder) Recording() *Recording {
	recording := r.recording
	for i := range recording.Events {
		recording.Events[i].At -= time.Duration(r.start)
	}
	recording.End = r.end.Sub(r.start)
	return &recording
}
