package client

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
)

// sessionState is the state of a session's state machine. The diagram shows the main transitions, and omits the
// prefix "state" from the names. States in brackets occur only if programs run at the nodes (Config.AtNodes).
//
//	                                 ┌─────────── one attempt ────────────┐
//	idle → admission → [inTransit] → │ timestamp, op, think, [statement]  │ → [inTransit] → idle
//	           ↑                     │ as the program needs, then commit  │
//	           │                     └─────────────────┬──────────────────┘
//	           └────────── backoff ←───── aborted ─────┘
//
// After a backoff, a request skips admission if it has kept its MPL slot (Config.KeepPlace), and skips inTransit
// if it is still at its executing node. A request that gives up goes on to idle instead of backoff.
type sessionState uint8

const (
	stateIdle      sessionState = iota // no request is open
	stateAdmission                     // waiting for a slot under the multiprogramming level (MPL)
	// stateTimestamp means that the session is waiting for the timestamp oracle, or for the commit protocol to let
	// a new attempt proceed (see commit.Interceptor.Begin).
	stateTimestamp
	stateOp        // an operation is in flight, or an operation or commit is waiting for a leader
	stateThink     // think time inside the transaction
	stateCommit    // commit requested, outcome unknown
	stateBackoff   // waiting to retry after an abort
	stateStatement // between two statements: a round trip from the executing node to the client
	stateInTransit // a stored procedure is travelling to its executing node, or its result is travelling back
)

// inAttempt reports whether an attempt has begun and not ended.
func (st sessionState) inAttempt() bool {
	switch st {
	case stateTimestamp, stateOp, stateThink, stateStatement, stateCommit:
		return true
	case stateIdle, stateAdmission, stateBackoff, stateInTransit:
		return false
	default:
		panic("client: unknown session state")
	}
}

// noNode stands for the absence of a node.
const noNode txnproto.NodeID = -1

// noShard stands for the absence of a shard.
const noShard txnproto.ShardID = -1

// session runs one client's requests, one at a time, each as one or more attempts.
//
// The session's components (its fields router, attempt and so on) share session.state and session.tx. A component
// may read the fields of another component, but normally changes them only through that component's methods.
type session struct {
	c     *Clients
	id    txnproto.ClientID
	state sessionState
	tx    txnproto.Info // the description of the current attempt that is sent in its messages

	// The fields that every operation uses come first, so that they share cache lines.
	execution   execution // how attempts run their operations; chosen once, by newExecution
	hooks       messageHooks
	detector    *detector // nil without failure detection
	router      router
	ops         opSender
	branches    branchSet
	reads       readSet
	attempt     attempt
	savepoints  savepoints
	interactive interactive // the basic implementation of the execution interface, which the others wrap
	commit      committer
	request     request

	slot    policies.Entry  // the request's place under the multiprogramming limit; see the admission type
	arrival *policies.Entry // its place in an arrivalQueue; nil in a closed loop

	remote     remote
	timestamps timestamper
	serial     serialBatch
	retries    *retryBuffer // nil if the session sleeps through each backoff
	// driver receives the messages of a commit protocol that the client coordinates (a commit.Driver). It is nil
	// under other commit protocols.
	driver *drivenCommit
	// procedure is nil unless the shards run the programs; see the deterministic type.
	procedure *deterministicCommit
}

// init initializes the session and its components. The components point back to the session, so the session must
// not be copied afterwards.
func (s *session) init(c *Clients, id txnproto.ClientID, gen txnproto.Generator) {
	*s = session{
		c:           c,
		id:          id,
		router:      router{s: s, waitNode: noNode},
		ops:         opSender{s: s},
		branches:    branchSet{s: s, list: make([]branch, 0, min(c.cluster.Shards(), 4))},
		reads:       readSet{rows: make([]ReadVersion, 0, 16)},
		attempt:     attempt{s: s},
		savepoints:  savepoints{s: s},
		interactive: interactive{s: s, batch: shardBatch{s: s}, scan: scan{s: s}, rollback: rollback{s: s}},
		commit:      committer{s: s},
		request:     request{s: s, gen: gen},
		slot:        policies.Entry{Client: id},
		remote:      remote{s: s, node: noNode, usual: noNode},
		timestamps:  timestamper{s: s},
		serial:      serialBatch{s: s},
	}
	s.execution = newExecution(s)
	if c.cfg.RetryBuffer > 1 {
		s.retries = &retryBuffer{s: s}
	}
}

func (s *session) now() event.Time { return s.c.loop.Now() }
