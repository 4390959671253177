package mockhost

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/wrapping"
)

type stage uint8

const (
	idle stage = iota
	running
	preparing
	prepared
	ended
)

// branch is an attempt at one shard.
type branch struct {
	tx       txnproto.Txn
	attempt  *Attempt
	stage    stage
	op       txnproto.Op
	asked    txnproto.Op // op as the program issued it
	wait     bool
	askedAt  event.Time // of its latest request
	granted  []claim    // all its operations so far, even those that have failed or were undone
	wrote    bool       // as its client sees it: also if a rollback to a savepoint has undone the write
	locked   bool       // see commitpath.Locks
	left     bool       // it skips the prepare, so its fate no longer affects the attempt
	undo     []undoPut
	visible  bool // its writes are installed
	found    bool // its last read found a row
	resolved bool // the controller has said how its wait ends
	voted    bool // the controller has granted its Prepare, although that answer may still be queued
	// recovered says that it was prepared under an earlier leader.
	recovered bool
	logged    bool // its commit is in the log and cannot be lost
	// blockedKey and blockers are the arguments of the latest Host.Blocked of its current wait.
	blockedKey txnproto.Key
	blockers   []txnproto.TxnID
	reply      func(txnproto.Answer)
	told       func(txnproto.AbortReason) // the client's ear for aborts between operations
}

// Shard is one shard with its controller; it is the controller's Host.
type Shard struct {
	id       txnproto.ShardID
	d        *Driver
	rand     *rng.Stream // nil until Rand is called
	store    *store
	control  txnproto.Controller
	term     uint64
	stats    txnproto.ControlStats
	timer    event.HandlerID
	timers   []timerArg
	slots    []*branch // live, by Slot
	inCall   bool
	todo     []func()
	prepared []*branch        // in log order, not yet ended
	log      []*branch        // commits logged and not yet finished, in log order
	exposed  txnproto.Version // the newest that was exposed
	seen     digest           // of all that its controllers have been told
	blocked  func(tx *txnproto.Txn, k txnproto.Key, on []txnproto.TxnID)
}

type timerArg struct{ term, arg uint64 }

// Controller returns the shard's controller.
func (s *Shard) Controller() txnproto.Controller { return s.control }

// enter runs one controller call and then what the controller asked for in it.
func (s *Shard) enter(call func()) {
	if s.inCall {
		panic("controltest: re-entrant controller call")
	}
	s.inCall = true
	if s.d.inFile {
		defer s.d.traceBug()
	}
	call()
	s.inCall = false
	for len(s.todo) > 0 {
		f := s.todo[0]
		s.todo = s.todo[1:]
		f()
	}
	if s.d.After != nil {
		s.d.After(s.id, s.control)
	}
}

// Access runs one operation of a at this shard; reply is told the answer, once,
// and told hears of an abort that comes while nothing is asked.
func (s *Shard) Access(a *Attempt, op txnproto.Op, reply func(txnproto.Answer), told func(txnproto.AbortReason)) {
	b := a.branches[s.id]
	if b == nil {
		b = s.newBranch(a)
	}
	if b.stage != running || b.wait {
		panic(fmt.Sprintf("controltest: %v is not ready for an operation", a.ID))
	}
	b.op, b.asked, b.reply, b.told, b.wait = op, op, reply, told, true
	b.tx.Save = a.save
	if op.Kind == txnproto.Sequence {
		b.tx.Claims = a.Claims
	}
	logged := loggedCall{kind: callAccess, op: op.Kind, key: op.Key, end: op.End}
	s.ask(b, logged, func() txnproto.Answer { return s.control.Access(&b.tx, &b.op) })
}

// Prepare asks whether a may commit here.
func (s *Shard) Prepare(a *Attempt, reply func(txnproto.Answer)) {
	b := a.branches[s.id]
	if b.stage != running || b.wait {
		panic(fmt.Sprintf("controltest: %v is not ready to prepare", a.ID))
	}
	b.stage, b.reply, b.wait = preparing, reply, true
	b.tx.Alone = len(a.participants()) == 1
	if a.path == commitpath.OneRound {
		b.tx.Alone, b.tx.ReadsAt = true, a.readsAt
	}
	if s.d.Protocol.ComputesCommitTS {
		b.tx.CommitTS = a.computeCommitTS()
	}
	a.wrote += len(b.tx.Puts)
	logged := loggedCall{kind: callPrepare, arg: uint64(b.tx.CommitTS)}
	s.seen.add(uint64(b.tx.ReadsAt), bits(b.tx.Alone))
	s.ask(b, logged, func() txnproto.Answer { return s.control.Prepare(&b.tx) })
}

// ask has the controller decide on what b wants.
func (s *Shard) ask(b *branch, logged loggedCall, call func() txnproto.Answer) {
	b.resolved, b.blockers = false, b.blockers[:0]
	b.askedAt = s.Now()
	i := s.logCall(b.tx.ID, logged)
	s.enter(func() {
		v := call()
		s.d.callLog[i].answer, s.d.callLog[i].returned = v, true
		if v.IsWaiting() {
			return
		}
		if b.resolved {
			panic(fmt.Sprintf("controltest: Resolve called for %v, but the controller did not return Waiting", b.tx.ID))
		}
		s.answered(b, i)
		s.queueAnswer(b, v)
	})
}

// Finish ends a here. A committed branch's writes are installed first, by Install
// or by Finish itself.
func (s *Shard) Finish(a *Attempt, o txnproto.Outcome) {
	b := a.branches[s.id]
	if b == nil || b.stage == ended {
		return
	}
	if o == txnproto.Committed {
		s.Install(a)
	}
	s.end(b, o)
}

// Install makes a's writes here visible.
func (s *Shard) Install(a *Attempt) {
	b := a.branches[s.id]
	if b.visible {
		return
	}
	if b.visible = true; len(b.tx.Puts) > 0 {
		s.logCall(a.ID, loggedCall{kind: callInstall})
	}
	for i := range b.tx.Puts {
		p := &b.tx.Puts[i]
		s.store.install(&b.tx, p)
		a.Writes = append(a.Writes, Write{ReadOf{p.Key, p.Version}, p.Deleted})
		a.installed = append(a.installed, txnproto.Row{Key: p.Key, Value: p.Value, Version: p.Version, Exists: !p.Deleted})
	}
}

func (s *Shard) newBranch(a *Attempt) *branch {
	b := &branch{attempt: a, stage: running}
	b.tx.Info = txnproto.Info{
		ID: a.ID, Request: a.Request, Client: a.Client, Attempt: a.Number, Hits: a.Hits, TS: a.TS, FirstTS: a.First,
		ReadOnly: a.ReadOnly, Place: a.Place, Level: a.Level, Priority: a.Priority,
	}
	s.seen.add(uint64(a.TS), uint64(a.First), bits(a.ReadOnly))
	b.tx.Slot = slices.Index(s.slots, nil)
	if b.tx.Slot < 0 {
		b.tx.Slot = len(s.slots)
		s.slots = append(s.slots, nil)
	}
	s.slots[b.tx.Slot] = b
	a.branches[s.id] = b
	return b
}

// answer ends the waiting of b.
func (s *Shard) answer(b *branch, v txnproto.Answer) {
	if b.stage == ended {
		return
	}
	if !b.wait {
		panic(fmt.Sprintf("controltest: %v was answered twice", b.tx.ID))
	}
	b.wait = false
	reply := b.reply
	if b.stage == running { // A refused operation can have got some of its locks.
		b.granted = append(b.granted, b.claim())
	}
	if v.IsGranted() && b.stage == running && !s.execute(b) {
		v = txnproto.Refuse(txnproto.Constraint)
	}
	oneRound := b.attempt.path == commitpath.OneRound
	if v.IsGranted() && oneRound {
		v = s.d.judgeAlone(b)
	}
	if r, refused := v.Refused(); refused {
		if b.op.Try {
			b.tx.Ops++
			b.op.Skip = true // it has brought no lock
			reply(v)
			return
		}
		v = txnproto.Abort(r)
	}
	if r, aborted := v.Aborted(); aborted {
		s.note(b.attempt, r)
		reply(v)
		s.end(b, txnproto.Aborted)
		return
	}
	if b.stage == preparing {
		b.stage = prepared
		switch {
		case oneRound, len(b.tx.Puts) == 0 && s.d.Protocol.DropReadOnly:
			s.end(b, txnproto.Committed)
		default:
			s.noteRivals(b)
			s.prepared = append(s.prepared, b)
		}
	} else if b.op.Kind == txnproto.Sequence {
		b.attempt.Place = txnproto.Place(b.op.Value)
		b.tx.Place, b.tx.Claims = b.attempt.Place, nil
	} else {
		b.tx.Ops++
		b.locked = b.locked || commitpath.Locks(b.asked.Kind)
		if b.asked.Kind.Writes() && (!b.op.Skip || b.asked.Wait != txnproto.WaitSkip) {
			b.noteWrite()
		}
	}
	reply(v)
}

func (s *Shard) note(a *Attempt, r txnproto.AbortReason) {
	if a.Outcome == txnproto.Committed {
		panic(fmt.Sprintf("controltest: %v is aborted after its commit", a.ID))
	}
	if a.Outcome == txnproto.Undecided {
		a.Outcome, a.Reason = txnproto.Aborted, r
	}
}

func (s *Shard) end(b *branch, o txnproto.Outcome) {
	if b.stage == ended {
		return
	}
	b.stage, b.wait = ended, false
	if i := slices.Index(s.prepared, b); i >= 0 {
		s.prepared = slices.Delete(s.prepared, i, i+1)
	}
	if b.logged {
		i := slices.Index(s.log, b)
		s.log = slices.Delete(s.log, i, i+1)
	}
	s.seen.add(b.tx.Agreed[:]...)
	s.logCall(b.tx.ID, loggedCall{kind: callFinish, outcome: o, arg: uint64(b.tx.CommitTS)})
	s.enter(func() {
		s.control.Finish(&b.tx, o)
		s.slots[b.tx.Slot] = nil
	})
}

// LogCommit notes that a's commit is in the shard's log: a change of leader carries it out.
func (s *Shard) LogCommit(a *Attempt) {
	b := a.branches[s.id]
	b.logged = true
	s.log = append(s.log, b)
}

// execute does what a granted operation does; it reports false when a constraint forbids it.
func (s *Shard) execute(b *branch) bool {
	k, before := b.op.Key, len(b.attempt.accesses)
	if b.op.Skip {
		return true
	}
	switch b.op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		s.read(b, k)
	case txnproto.Write:
		b.put(txnproto.Put{Key: k, Value: b.op.Value})
	case txnproto.Modify:
		r := s.read(b, k)
		b.put(txnproto.Put{Key: k, Value: r.Value + b.op.Value})
	case txnproto.Insert:
		if s.read(b, k).Exists {
			return false
		}
		b.put(txnproto.Put{Key: k, Value: b.op.Value})
	case txnproto.Delete:
		b.put(txnproto.Put{Key: k, Deleted: true})
	case txnproto.Scan:
		for k := b.op.Key; k < min(b.op.End, s.d.Keys); k++ {
			if s.d.ShardOf(k) == s {
				s.read(b, k)
			}
		}
		s.seeRange(b)
	case txnproto.LockShared, txnproto.LockExclusive, txnproto.Sequence, txnproto.Begin:
	default:
		panic("controltest: unknown operation")
	}
	s.notifyObserver(b, before)
	return true
}

func (s *Shard) read(b *branch, k txnproto.Key) txnproto.Row {
	if p := b.tx.Put(k); p != nil {
		b.found = true
		r := txnproto.Row{Key: k, Value: p.Value, Exists: !p.Deleted, Own: true}
		b.attempt.accesses = append(b.attempt.accesses, rowAccess{row: r})
		return r
	}
	r := s.store.At(k, b.op.Snapshot)
	if s.d.Protocol.Exposes() {
		r = s.see(b, k)
	}
	b.found = r.Exists
	b.attempt.accesses = append(b.attempt.accesses, rowAccess{row: r})
	b.attempt.Reads = append(b.attempt.Reads, Read{ReadOf{k, r.Version}, b.op.Kind == txnproto.Scan})
	return r
}

// ChangeLeader replaces the shard's controller: what is prepared is recovered,
// what is in the log as a commit is carried out, all else aborts. Without DropReadOnly
// what is recovered and not decided is given up, as the real host sees to.
func (s *Shard) ChangeLeader() {
	s.term++
	for _, b := range s.log {
		s.Install(b.attempt)
		b.stage = ended
	}
	s.log = nil
	s.logCall(0, loggedCall{kind: callNewLeader})
	s.control = s.newController()
	var lost []*branch
	for i, b := range s.slots {
		s.slots[i] = nil
		if b != nil && b.stage != prepared && b.stage != ended {
			lost = append(lost, b)
		}
	}
	s.prepared = slices.DeleteFunc(s.prepared, func(b *branch) bool { return b.stage == ended })
	for i, b := range s.prepared {
		b.tx.Slot, b.recovered = i, true
		s.slots[i] = b
		if r, ok := wrapping.Recoverer(s.control); ok {
			s.logCall(b.tx.ID, loggedCall{kind: callRecover})
			s.enter(func() { r.Recover(&b.tx) })
		}
	}
	for _, b := range slices.Clone(s.prepared) {
		if !s.d.Protocol.DropReadOnly && b.attempt.Outcome == txnproto.Undecided {
			s.note(b.attempt, txnproto.LeaderChange)
			b.told(txnproto.LeaderChange)
		}
	}
	for _, b := range lost {
		waiting := b.wait
		b.stage, b.wait = ended, false
		if b.left {
			continue
		}
		s.note(b.attempt, txnproto.LeaderChange)
		if waiting {
			b.reply(txnproto.Abort(txnproto.LeaderChange))
		} else {
			b.told(txnproto.LeaderChange)
		}
	}
	for _, peer := range s.d.Shards {
		if m, ok := txnproto.As[txnproto.Messenger](peer.control); ok && peer != s {
			peer.logEvent(callReset, s.id)
			peer.enter(func() { m.PeerReset(s.id) })
		}
	}
}
