package client

import (
	"fmt"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// savepointID numbers an attempt's savepoints from 1, in the order in which they are set.
//
// Every component whose state a rollback must undo, at the client or at a shard, tags each change with the ID of
// the latest savepoint. A rollback to savepoint n undoes the changes whose tag is n or higher.
type savepointID int32

// savepoint is a savepoint that the program can roll back to.
type savepoint struct {
	name         int // the program's identifier for the savepoint
	id           savepointID
	reads, scans int // the lengths of readSet.rows and readSet.scans when the savepoint was set
}

// savepoints holds an attempt's savepoints.
type savepoints struct {
	s     *session
	stack []savepoint
	// latest is the ID of the latest savepoint, or 0 if none has been set. Every message carries this ID.
	latest savepointID
}

func (sp *savepoints) reset() { sp.stack, sp.latest = sp.stack[:0], 0 }

// clear drops all savepoints. Unlike reset, it does not restart the savepoint IDs from 1.
func (sp *savepoints) clear() { sp.stack = sp.stack[:0] }

func (sp *savepoints) index(name int) int {
	return slices.IndexFunc(sp.stack, func(p savepoint) bool { return p.name == name })
}

// set creates the named savepoint, replacing any earlier savepoint of that name. It sends no message: each branch
// learns of the savepoint with its next operation.
func (sp *savepoints) set(name int) {
	if i := sp.index(name); i >= 0 {
		sp.stack = slices.Delete(sp.stack, i, i+1)
	}
	sp.latest++
	reads := &sp.s.reads
	sp.stack = append(sp.stack, savepoint{name: name, id: sp.latest, reads: len(reads.rows), scans: len(reads.scans)})
}

// rewind returns the ID of the named savepoint. That savepoint remains set, and later savepoints are dropped.
// rewind also removes the reads since the savepoint from the read set, because the rollback may release their
// locks.
func (sp *savepoints) rewind(name int) savepointID {
	i := sp.index(name)
	if i < 0 {
		panic(fmt.Sprintf("client: %v rolls back to savepoint %d, which it has not set", sp.s.tx.ID, name))
	}
	target := sp.stack[i]
	sp.stack = sp.stack[:i+1]
	sp.s.reads.truncate(target.reads, target.scans)
	return target.id
}

// rollback rolls the attempt's branches back to a savepoint, one after another.
type rollback struct {
	s    *session
	next int // the index in branchSet.list of the next branch to roll back
}

func (r *rollback) start(target savepointID) {
	r.s.attempt.setOp(&txnproto.Op{Kind: txnproto.RollbackTo, Value: txnproto.Value(target)}, blameNone)
	r.next = 0
	r.sendNext()
}

func (r *rollback) onReply(*wire.Message) { r.sendNext() }

// sendNext sends the rollback to the next branch. After the last branch, it resumes the program.
func (r *rollback) sendNext() {
	s := r.s
	for r.next < len(s.branches.list) {
		b := &s.branches.list[r.next]
		r.next++
		if b.node != noNode {
			s.ops.send(b.Shard, r)
			return
		}
	}
	s.attempt.advance(nil)
}
