package spanner

import (
	"encoding/binary"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// participant is the leader of a group that does not coordinate the transaction.
type participant struct {
	env commit.Env
	ctl *controller
}

// onPrepare handles the client's commit message. The engine has acquired the write locks.
func (p *participant) onPrepare(m *commit.Message) {
	request := *m
	request.From = m.Shards[0] // the vote goes to the coordinator
	switch b, reason := p.env.Branch(&m.Tx); {
	case b == nil:
		p.voteNo(&request, reason)
	case b.State() == commit.Active:
		state := p.ctl.branch(b.Txn())
		state.participant, state.coordinator = true, request.From
		b.Prepare(&request)
	}
}

// logPrepare assigns the prepare timestamp, and logs it with the writes and the read locks.
func (p *participant) logPrepare(b commit.Branch) {
	tx := b.Txn()
	state := p.ctl.branch(tx)
	state.earliest = p.ctl.ts.assign(p.ctl.ts.latest())
	data := binary.AppendUvarint(nil, uint64(state.earliest))
	for _, r := range state.reads {
		if r.end != 0 || p.ctl.sharedWrites || tx.Put(r.key) == nil { // an exclusive write lock implies the read lock
			data = binary.AppendUvarint(binary.AppendUvarint(data, uint64(r.key)), uint64(r.end))
		}
	}
	p.env.Append(&commit.Record{Effect: commit.Stage, Tx: tx.Info, Coordinator: b.Coordinator(), Puts: tx.Puts, Data: data})
}

// restorePrepared reads back what logPrepare has logged.
func (p *participant) restorePrepared() {
	for _, r := range p.env.Records(commit.Stage) {
		next := func() uint64 {
			x, n := binary.Uvarint(r.Data)
			r.Data = r.Data[n:]
			return x
		}
		b, _ := p.env.Branch(&r.Tx)
		state := p.ctl.branch(b.Txn())
		state.participant, state.coordinator, state.logged = true, r.Coordinator, true
		state.earliest = txnproto.Timestamp(next())
		for len(r.Data) > 0 {
			state.reads = append(state.reads, keyRange{txnproto.Key(next()), txnproto.Key(next())})
		}
		p.ctl.recoverReads(b.Txn(), state.reads)
	}
}

func (p *participant) onPrepareLogged(r *commit.Record) {
	if b, _ := p.env.Branch(&r.Tx); b != nil {
		p.ctl.branch(b.Txn()).logged = true
		p.voteYes(b)
	}
}

func (p *participant) voteYes(b commit.Branch) {
	tx := b.Txn()
	ballot := commit.Ballot{Wrote: int32(len(tx.Puts)), PrepareTS: p.ctl.branch(tx).earliest}
	b.Send(commit.Message{Kind: commit.Vote, Outcome: txnproto.Committed, Ballot: ballot, OutOfBand: true})
}

func (p *participant) voteNo(request *commit.Message, reason txnproto.AbortReason) {
	no := request.Reply(commit.Vote)
	no.Outcome, no.Reason, no.OutOfBand = txnproto.Aborted, reason, true
	p.env.Send(no)
}

// onQuery repeats a vote, unless it is still to come.
func (p *participant) onQuery(m *commit.Message) {
	b, reason := p.env.Branch(&m.Tx)
	if b == nil {
		p.voteNo(m, reason)
		return
	}
	switch state := p.ctl.branch(b.Txn()); {
	case state.logged:
		p.voteYes(b)
	case !state.participant && !state.committing: // the client's message is lost or late
		p.voteNo(m, txnproto.RPCTimeout)
	}
}

// onDecision logs a commit, or ends an aborted branch at once.
func (p *participant) onDecision(m *commit.Message) {
	b, _ := p.env.Branch(&m.Tx)
	if b == nil {
		if m.Outcome == txnproto.Committed {
			p.env.Send(m.Reply(commit.Ack))
		}
		return
	}
	state := p.ctl.branch(b.Txn())
	if state.finishing { // a duplicate
		return
	}
	b.Learn(m)
	if m.Outcome == txnproto.Committed {
		state.finishing = true
		p.env.Append(&commit.Record{Effect: commit.Finish, Outcome: m.Outcome, Tx: b.Txn().Info, Coordinator: b.Coordinator()})
		return
	}
	if b.State() != commit.Active {
		p.env.Forget(m.Tx.ID)
	}
	b.End(txnproto.Aborted)
}

// onOutcomeLogged releases the locks of a commit, whose writes the record has applied.
func (p *participant) onOutcomeLogged(r *commit.Record) {
	p.env.Send(commit.Message{Kind: commit.Ack, To: r.Coordinator, Tx: r.Tx})
	b, _ := p.env.Branch(&r.Tx)
	b.End(txnproto.Committed)
}

// InDoubt asks the coordinator, and repeats a wound.
func (p *participant) InDoubt(b commit.Branch) {
	m := commit.Message{Kind: commit.Inquire, OutOfBand: true}
	if p.ctl.branch(b.Txn()).wounded {
		m.Kind, m.Reason = requestAbort, txnproto.Wounded
	}
	b.Send(m)
}
