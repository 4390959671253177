package client

import (
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// sessionState is the state of a session's state machine.
//
//	idle → admission → (timestamp →) op ⇄ think → commit → idle
//	          ↑                       └─ aborted ─┴→ backoff ─┘ (next attempt)
type sessionState uint8

const (
	stateIdle      sessionState = iota // no request is open
	stateAdmission                     // waiting for a slot under the multiprogramming limit
	stateTimestamp                     // waiting for the timestamp oracle
	stateOp                            // an operation is in flight
	stateThink                         // think time inside the transaction
	stateCommit                        // commit requested, outcome unknown
	stateBackoff                       // waiting to retry after an abort
	stateStatement                     // between two statements: a round trip from the executing node to the client
	stateInTransit                     // the request is travelling to its executing node, or the result back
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

// session runs one client's requests, one at a time, each as one or more attempts.
//
// The roles share state and tx. They may read each other's fields, but only a role's own
// methods change them.
type session struct {
	c        *Clients
	id       txnproto.ClientID
	state    sessionState
	admitted bool          // it holds a slot; see admission
	tx       txnproto.Info // the current attempt, as its messages describe it

	// What every operation touches comes first, to share cache lines.
	detector *detector    // nil without failure detection
	buffer   *writeBuffer // nil without Config.BufferWrites
	locker   *locker      // nil without a commit.Locker, or without buffer
	*lookahead
	router     router
	branches   branchSet
	reads      readSet
	attempt    attempt
	savepoints savepoints
	batch      batch
	commit     committer
	request    request

	remote     remote
	timestamps timestamper
}

// lookahead has the components for protocols that need an attempt's operations in advance. Under
// any other protocol they stay inactive, and all sessions share one.
type lookahead struct {
	lockPoint lockPoint
	dryRun    dryRun
	cache     rowCache
	locks     predeclaredLocks
	sequencer sequencerClient
	executor  deterministicExecutor
}

func newLookahead(s *session) *lookahead {
	if p := s.c.cfg.Protocol; !p.Declares && !p.Sequenced && !p.Exposes() {
		return &s.c.noLookahead
	}
	return &lookahead{
		lockPoint: lockPoint{s: s}, dryRun: dryRun{s: s}, cache: rowCache{s: s},
		locks: predeclaredLocks{s: s}, sequencer: sequencerClient{s: s}, executor: deterministicExecutor{s: s},
	}
}

// init connects the roles. The session must not be copied afterwards.
func (s *session) init(c *Clients, id txnproto.ClientID, gen txnproto.Generator) {
	*s = session{
		c:          c,
		id:         id,
		request:    request{s: s, gen: gen},
		router:     router{s: s, waitNode: noNode},
		attempt:    attempt{s: s},
		commit:     committer{s: s},
		remote:     remote{s: s, node: noNode},
		branches:   branchSet{s: s, list: make([]branch, 0, min(c.cluster.Shards(), 4))},
		reads:      readSet{rows: make([]ReadVersion, 0, 16)},
		timestamps: timestamper{s: s},
		batch:      batch{s: s},
		savepoints: savepoints{s: s},
	}
	s.lookahead = newLookahead(s)
	if c.cfg.BufferWrites {
		s.buffer = &writeBuffer{s: s, index: map[txnproto.Key]int32{}}
	}
	if p := c.cfg.Commit; p != nil && p.NewDriver != nil {
		s.commit.driven = newDrivenCommit(s, p.NewDriver())
		if s.buffer != nil {
			s.buffer.cache, _ = s.commit.driven.driver.(commit.Cache)
			s.locker = newLocker(s)
		}
	}
}

func (s *session) now() event.Time { return s.c.loop.Now() }
