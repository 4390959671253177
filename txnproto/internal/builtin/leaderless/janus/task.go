package janus

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// scheduler is a replica's controller. It lets a committed transaction read once it is ordered, and the conflicting ones
// before it have been executed.
type scheduler struct {
	host  txnproto.Host
	tasks map[txnproto.TxnID]*task
}

func newScheduler(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
	return &scheduler{host: h, tasks: map[txnproto.TxnID]*task{}}
}

func (s *scheduler) Access(tx *txnproto.Txn, _ *txnproto.Op) txnproto.Answer {
	t := s.tasks[tx.ID]
	if t.mayRun() {
		return txnproto.Granted
	}
	var blockers []txnproto.TxnID
	isPending := func(v *vertex) bool { return v != nil && v.task != nil }
	if isPending(t.predecessor) {
		blockers = append(blockers, t.predecessor.id)
	} else if at := slices.IndexFunc(t.v.deps, isPending); at >= 0 {
		blockers = append(blockers, t.v.deps[at].id)
	}
	t.waiting = tx
	s.host.Blocked(tx, t.contended, blockers)
	return txnproto.Waiting
}

func (*scheduler) Prepare(*txnproto.Txn) txnproto.Answer { panic("janus: no replica votes") }

func (s *scheduler) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
	t := s.tasks[tx.ID]
	delete(s.tasks, tx.ID)
	t.r.retire(t.v, t.claims)
	for _, next := range t.successors {
		next.predecessors--
		s.wake(next)
	}
	if t.r.lastOrdered[tx.Client] == t {
		delete(t.r.lastOrdered, tx.Client)
	}
	for _, send := range t.heldAnswers {
		send()
	}
}

func (s *scheduler) wake(t *task) {
	if t.waiting != nil && t.mayRun() {
		s.host.Resolve(t.waiting, txnproto.Granted)
		t.waiting = nil
	}
}

// HoldsLocks implements txnproto.LockReporter. Conflicting transactions wait for those that are committed here.
func (s *scheduler) HoldsLocks() bool { return len(s.tasks) > 0 }

// task executes a piece at one replica. It implements commit.Task.
type task struct {
	*piece    // nil until pre-accept
	r         *replica
	v         *vertex
	contended txnproto.Key   // a row on which it has a dependency, for the report of hot keys
	answer    commit.Message // to the commit

	predecessors int
	predecessor  *vertex // one of them, for the report of its wait
	successors   []*task
	waiting      *txnproto.Txn
	heldAnswers  []func() // see sendWhenCaughtUp

	x      commit.Execution
	own    *rows
	others []*rows
	idle   bool // it has read its own rows, and waits for the others
}

// rows is what a replica has read for a piece.
type rows struct {
	commit.ReadSet
	txn   *txn
	shard txnproto.ShardID
	bytes int
}

func (r *rows) Bytes() int { return txnBytes + r.bytes }

func (r *replica) taskOf(v *vertex) *task {
	if v.task == nil {
		v.task = &task{r: r, v: v}
	}
	return v.task
}

func (t *task) mayRun() bool { return t.v.place != 0 && t.predecessors == 0 }

// precede makes next wait for t, once for each of their conflicts.
func (t *task) precede(next *task) {
	t.successors = append(t.successors, next)
	next.predecessors++
}

// Started implements commit.Task.
func (t *task) Started(x commit.Execution) {
	t.x = x
	x.Lock(t.claims)
}

// Locked implements commit.Task.
func (t *task) Locked(bool) {
	t.own = &rows{txn: t.txn, shard: t.r.shard}
	t.x.Read(t.claims, &t.own.ReadSet)
	t.own.bytes = len(t.own.Rows) * t.r.env.RowBytes()
}

// Fetched implements commit.Task.
func (t *task) Fetched() {
	r := t.r
	for _, shard := range t.runners {
		for _, to := range r.geography.Copies(int(shard)) {
			if shard != r.shard && (r.env.MayFail() || r.nearest(r.shard, to) == r.env.Shard()) {
				r.post(rowsRead, to, &t.input.Tx, t.own)
			}
		}
	}
	switch {
	case t.runners == nil || len(t.txn.shards) == 1:
		t.x.Run([]*commit.ReadSet{&t.own.ReadSet})
	case slices.Contains(t.runners, r.shard):
		exchanges.Add(r.env.Stats(), 1)
		t.idle = true
		t.runIfComplete()
	default:
		t.end(commit.Result{Outcome: txnproto.Committed}, output{})
	}
}

// onRows takes the rows of another shard. They can precede the pre-accept, and other replicas' can follow the execution.
func (r *replica) onRows(from *rows) {
	v := r.graph.vertices[from.txn.id]
	if v == nil && from.txn.forgotten() || v != nil && v.place != 0 && v.task == nil {
		return
	}
	t := r.taskOf(r.graph.vertexOf(from.txn))
	if !slices.ContainsFunc(t.others, func(other *rows) bool { return other.shard == from.shard }) {
		t.others = append(t.others, from)
		t.runIfComplete()
	}
}

func (t *task) runIfComplete() {
	if !t.idle || len(t.others) < len(t.v.shards)-1 {
		return
	}
	t.idle = false
	sets := []*commit.ReadSet{&t.own.ReadSet}
	for _, other := range t.others {
		sets = append(sets, &other.ReadSet)
	}
	t.x.Run(sets)
}

// Ran implements commit.Task.
func (t *task) Ran(result commit.Result) {
	local := slices.DeleteFunc(slices.Clone(result.Puts), func(p txnproto.Put) bool { return t.r.env.ShardOf(p.Key) != t.r.shard })
	if len(local) > 0 {
		t.x.Write(local, commit.Note{})
	}
	t.end(result, output{ran: true, outcome: result.Outcome, reason: result.Reason, wrote: int32(len(local))})
}

// end answers the client. As under other protocols with stored procedures, the answer has the size of one row.
func (t *task) end(result commit.Result, out output) {
	out.bytes = t.r.env.RowBytes()
	t.answer.Payload = out
	t.x.Send(t.answer)
	t.x.End(result)
}
