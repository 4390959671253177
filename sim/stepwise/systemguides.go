package stepwise

import (
	"fmt"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// systemGuide explains the steps of one system in its own terms. It decides nothing: each function names the
// mechanism behind a step that the system's model has already taken, or returns "".
type systemGuide struct {
	stepTime          time.Duration // between two operations of a schedule without times
	savepoints        bool          // the system has them
	startsAtFirstRead bool          // its client library asks for a snapshot only when it needs one
	inert             []string      // the parameters that cannot affect one shard with exact clocks and no failures
	remarks           []remark

	operation, wait, commit func(*facts) string
	conflict                func(*facts, txnproto.AbortReason) string
}

// guideOf returns the guide to a system. That of another module's system explains nothing.
func guideOf(name string, params txnproto.Params) *systemGuide {
	silent := func(*facts) string { return "" }
	g := &systemGuide{
		stepTime: StepTime, operation: silent, wait: silent, commit: silent,
		conflict: func(*facts, txnproto.AbortReason) string { return "" },
	}
	switch name {
	case "spanner":
		s := spannerGuide{params}
		g.operation, g.wait, g.commit, g.inert = s.operation, s.wait, s.commit, []string{"epsilon-ratio"}
		g.remarks = []remark{spannerReadOnly, spannerForUpdate(params)}
	case "percolator", "tidb":
		s := percolatorGuide{params}
		g.operation, g.wait, g.commit, g.conflict = s.operation, s.wait, s.commit, s.conflict
		g.savepoints, g.inert = true, []string{"lock-ttl"}
		if params.Bool("pessimistic") {
			g.remarks = []remark{sqlUpdate}
		}
		if params.Bool("one-phase") {
			g.inert = append(g.inert, "async-commit", "async-commit-keys")
		}
	case "cockroach":
		s := cockroachGuide{params}
		g.operation, g.wait, g.commit, g.conflict = s.operation, s.wait, s.commit, s.conflict
		// As at an interactive prompt, a step outlasts the push delay and the default uncertainty interval.
		g.stepTime = max(time.Second, 4*params.Duration("push-delay"))
		g.savepoints, g.inert = true, []string{"txn-expiry", "parallel-commit"}
		g.remarks = []remark{sqlUpdate, cockroachUncertainty}
	case "foundationdb":
		s := foundationDBGuide{}
		g.operation, g.commit, g.conflict = s.operation, s.commit, s.conflict
		// A step outlasts the batches. With their defaults, the longest schedule fits in a transaction's lifetime.
		g.stepTime = max(StepTime, 2*(params.Duration("read-batch")+params.Duration("commit-batch")))
		g.startsAtFirstRead, g.inert, g.remarks = true, []string{"logs", "spread-logs"}, []remark{lockFree}
	case "etcd":
		s := etcdGuide{stm: params.Choice("client") == "stm", linearizable: params.Choice("reads") == "linearizable"}
		g.operation, g.commit, g.conflict, g.remarks = s.operation, s.commit, s.conflict, []remark{lockFree}
	}
	return g
}

// readsEmptyRanges reports whether a protocol must be sent the read of a range without items. In these systems, the
// first read fixes the snapshot even if it finds nothing, and the commit checks the range.
func readsEmptyRanges(name string) bool { return name == "foundationdb" || name == "etcd" }

// abort explains an abort. A duplicate key needs no explanation.
func (g *systemGuide) abort(f *facts, reason txnproto.AbortReason) string {
	if reason == txnproto.Constraint {
		return ""
	}
	return g.conflict(f, reason)
}

const bufferedWrite = "buffered at the client until the commit"

type spannerGuide struct{ params txnproto.Params }

func (g spannerGuide) operation(f *facts) string {
	op, lock := f.op(), "a shared lock"
	if (op.Lock == schedule.ForUpdate || op.Kind.Writes()) && (op.Wait != schedule.Wait && op.Wait != schedule.WaitFor || g.params.Choice("read-for-update") == "exclusive") {
		lock = "an exclusive lock"
	}
	switch {
	case f.tx.ReadOnly:
		return "a read-only transaction takes no locks and reads a snapshot" + f.hidden()
	case op.Kind.Writes() && f.local():
		return bufferedWrite
	case op.Kind.Writes():
		return "checks the row under " + lock + "; the write is " + bufferedWrite
	case f.local():
		return ""
	default:
		return "takes " + lock
	}
}

func (spannerGuide) wait(f *facts) string {
	switch {
	case f.committing():
		return "buffered writes take their locks at the commit"
	case f.tx.ReadOnly:
		return "a snapshot read waits for a prepared writer (safe time)"
	default:
		return ""
	}
}

func (spannerGuide) commit(f *facts) string {
	switch {
	case f.sent("commit") && len(f.writes) > 0:
		return "locks and logs its writes, and releases all locks after the commit wait"
	case f.tx.ReadOnly || len(f.reads) == 0:
		return ""
	default:
		return "releases its locks"
	}
}

// percolatorGuide also explains tidb, which differs only in its parameters.
type percolatorGuide struct{ params txnproto.Params }

func (g percolatorGuide) operation(f *facts) string {
	op, pessimistic := f.op(), g.params.Bool("pessimistic")
	switch {
	case f.local() && op.Kind.Reads():
		return ""
	case f.local() && pessimistic:
		return "already locked; " + bufferedWrite
	case f.local():
		return bufferedWrite + ", without a lock"
	case op.Kind.Reads() && op.Lock != schedule.ForUpdate:
		return "takes no lock and reads the snapshot of start_ts" + f.hidden()
	case !pessimistic && op.Kind.Reads():
		return "takes no lock until the prewrite, and reads the snapshot of start_ts" + f.hidden()
	case !pessimistic:
		return "checks the row in the snapshot of start_ts; the write is " + bufferedWrite
	}
	why := "takes a pessimistic lock"
	if w := f.concurrentWriteOfItem(); w != nil && f.sentAfterReply("timestamp") {
		why += "; " + f.name(w) + " is newer than for_update_ts, so the statement is retried on the latest version"
	}
	return why
}

func (g percolatorGuide) wait(f *facts) string {
	switch op := f.op(); {
	case f.committing():
		return "its prewrite finds the lock of an older transaction"
	case op.Kind.Reads() && op.Lock != schedule.ForUpdate || !g.params.Bool("pessimistic"):
		return "the prewritten lock may commit below its start_ts"
	default:
		return "needs the pessimistic lock"
	}
}

func (g percolatorGuide) commit(f *facts) string {
	check := "the prewrite finds no conflict"
	if g.params.Bool("pessimistic") {
		check = "its rows are locked, so the prewrite cannot conflict"
	}
	switch {
	case !f.sent("prewrite"):
		return "it has no writes, so nothing is checked"
	case f.sent("commit-primary"):
		return check + "; two-phase commit at the primary lock"
	case g.params.Bool("one-phase"):
		return check + "; one-phase commit"
	default:
		return check + "; async commit"
	}
}

func (percolatorGuide) conflict(f *facts, reason txnproto.AbortReason) string {
	switch {
	case reason == txnproto.Deadlock:
		return "the youngest transaction in the cycle is the victim (TiKV aborts the one that closes the cycle)"
	case reason != txnproto.WriteConflict:
		return ""
	case !f.committing():
		if w := f.concurrentWriteOfItem(); w != nil {
			return "the lock request finds " + f.name(w) + ", which committed after start_ts"
		}
		return "the lock request finds a version that committed after start_ts"
	}
	if w := f.concurrentWrite(append(f.readsForUpdate(), f.writes...)...); w != nil {
		return "the prewrite finds " + f.name(w) + ", which committed after start_ts"
	}
	return "the prewrite finds that a concurrent transaction has locked one of its rows"
}

type cockroachGuide struct{ params txnproto.Params }

func (g cockroachGuide) operation(f *facts) string {
	op := f.op()
	var why string
	switch {
	case f.local() && op.Kind.Writes():
		return "buffered at the gateway until the commit"
	case f.local():
		return ""
	case op.Kind.Writes() && g.params.Bool("one-phase"):
		why = "locks and checks the row; the write is buffered at the gateway"
	case op.Kind.Writes():
		why = "writes an intent, which locks the row"
	case op.Lock == schedule.ForUpdate:
		why = "takes an exclusive lock"
	default:
		why = "takes no lock and reads at its timestamp" + f.hidden()
	}
	w := f.concurrentWriteOfItem()
	switch {
	case f.sent("refresh"):
		return why + "; a newer version moves its timestamp forward, after a refresh of its earlier reads"
	case w != nil && op.Kind.Reads() && f.firstRead == 0 && f.hidden() == "" && !f.readsOwn():
		return why + "; with no earlier reads to refresh, its timestamp moves above " + f.name(w)
	default:
		return why
	}
}

func (cockroachGuide) wait(f *facts) string {
	switch op := f.op(); {
	case f.committing():
		return "buffered writes take their locks at the commit"
	case op.Kind.Reads() && op.Lock != schedule.ForUpdate:
		return "a read waits for a lock or an intent at or below its timestamp"
	default:
		return ""
	}
}

func (cockroachGuide) commit(f *facts) string {
	switch {
	case f.sent("refresh"):
		return "another transaction's read or write has pushed its timestamp, and the refresh finds its reads unchanged"
	case f.sent("end-txn"):
		return "commits its transaction record, and then resolves its intents"
	case f.sent("commit-in-batch"):
		return "one-phase commit of its buffered writes"
	default:
		return "it has no writes, so nothing is checked"
	}
}

func (cockroachGuide) conflict(f *facts, reason txnproto.AbortReason) string {
	switch {
	case reason == txnproto.Deadlock:
		return "after the push delay, an older waiter pushes it and finds the cycle"
	case !f.sent("refresh"):
		return ""
	case f.committing():
		return "another transaction's read or write has pushed its timestamp, and the refresh fails: " + f.changedRead()
	case reason == txnproto.WriteConflict:
		return "the row has a version above its timestamp (write too old), and the refresh fails: " + f.changedRead()
	default:
		return "the row has a version in its uncertainty interval, and the refresh fails: " + f.changedRead()
	}
}

type foundationDBGuide struct{}

func (foundationDBGuide) operation(f *facts) string {
	switch op := f.op(); {
	case op.Kind.Writes() && f.local():
		return bufferedWrite
	case op.Kind.Writes():
		return "reads the row at its read version; the write is " + bufferedWrite
	case f.local():
		return ""
	default:
		return "takes no lock and reads at its read version" + f.hidden()
	}
}

func (foundationDBGuide) commit(f *facts) string {
	switch {
	case !f.sent("commit-txn"):
		return "it has no writes, so no resolver checks it"
	case len(f.reads) == 0:
		return "it has read nothing, and blind writes never conflict"
	default:
		return "the resolver finds no write to its read set after its read version"
	}
}

func (foundationDBGuide) conflict(f *facts, reason txnproto.AbortReason) string {
	if reason != txnproto.Validation {
		return ""
	}
	return "the resolver finds a conflict (not_committed): " + f.changedRead()
}

type etcdGuide struct{ stm, linearizable bool }

func (g etcdGuide) operation(f *facts) string {
	switch op := f.op(); {
	case op.Kind.Writes() && f.local():
		return bufferedWrite
	case op.Kind.Writes():
		return "reads the key for a guard; the write is " + bufferedWrite
	case f.readsOwn():
		return ""
	case f.local():
		return "the client repeats its earlier read" + f.hidden()
	case f.firstRead == 0 || g.stm && !g.linearizable:
		return "takes no lock and reads the latest revision"
	default:
		return "takes no lock and reads at the revision of its first read" + f.hidden()
	}
}

func (etcdGuide) commit(f *facts) string {
	switch {
	case !f.sent("txn"):
		return "it has no writes, so no guard is checked"
	case len(f.reads) == 0:
		return "it has read nothing, so its txn has no guards"
	default:
		return "the guards of its txn hold: no key that it read has a newer revision"
	}
}

func (g etcdGuide) conflict(f *facts, _ txnproto.AbortReason) string {
	if w := f.concurrentWrite(f.writes...); f.overwritten(f.reads) == nil && g.stm && w != nil {
		return fmt.Sprintf("a guard of its txn fails: the STM also guards the keys that it writes, and finds %s", f.name(w))
	}
	return "a guard of its txn fails: " + f.changedRead()
}
