package etcd

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// The kinds of messages. A get is one of the engine's operations.
const (
	txn = commit.FirstKind + iota
	txnReply
)

// Sizes on the network. A value's own size is known only to the engine.
const (
	keyBytes      = 8
	revisionBytes = 8
)

// getRequest accompanies reads and scans.
type getRequest struct {
	revision     txnproto.Version // 0: the current one
	linearizable bool
}

func (r getRequest) Bytes() int              { return revisionBytes }
func (r getRequest) NeedsConfirmation() bool { return r.linearizable }

// getResponse has what was read at one revision.
type getResponse struct {
	revision txnproto.Version
	rows     []txnproto.Row // of single keys; a row's version is its mod revision
	ranges   []commit.Guard // of scans
}

func (r *getResponse) Bytes() int { return revisionBytes * (1 + len(r.rows)) }

// txnRequest is If(guards).Then(puts).Else(gets). The engine adds the puts.
type txnRequest struct {
	guards       []commit.Guard
	gets         []txnproto.Key
	readOnly     bool
	linearizable bool
}

func (r *txnRequest) Bytes() int              { return commit.GuardBytes*len(r.guards) + keyBytes*len(r.gets) }
func (r *txnRequest) NeedsConfirmation() bool { return r.readOnly && r.linearizable }
