package main

// bug is a deliberate defect: in file, the only occurrence of correct becomes faulty.
type bug struct {
	name            string
	file            string
	correct, faulty string
}

// parallelCommit has the bugs that are searched for with --commit parallel.
const parallelCommit = "txnproto/commit/parallel/parallel.go"

// followerReads has those that are searched for with --read-path follower.
const followerReads = "nodes/followerreads.go"

// No bug adds a panic of its own, so each must be found by its consequences.
var bugs = []bug{
	{ // a leader that has lost its majority keeps serving
		"read-without-lease", "nodes/replication/raft_leader.go",
		"	return acks[len(acks)-need].Add(rep.cfg.Lease), true\n",
		"	return acks[len(acks)-need].Add(100 * rep.cfg.Lease), true\n",
	},
	{ // a replica that lags serves a snapshot that it has not caught up with
		"follower-behind", followerReads,
		"txnproto.Timestamp(m.Op.Snapshot) <= f.c.machines[m.Shard][n.hw.ID].Closed()", "f.c.machines[m.Shard][n.hw.ID].Closed() > 1",
	},
	{ // a participant votes yes before its prepare record is durable
		"vote-before-fsync", "txnproto/commit/twophase/twophase.go",
		"b.Txn().Puts))\n	return false\n", "b.Txn().Puts))\n	return true\n",
	},
	{ // a delayed commit request succeeds after its client was told "aborted"
		"unfenced-status", "nodes/internal/host/coordinationtable.go",
		"		h.branches.close(b, txnproto.Aborted)\n", "",
	},
	{ // a duplicated operation is executed again
		"duplicate-apply", "nodes/internal/host/sessiontable.go",
		"m.Tx.ID == last.txn && m.OpSeq <= last.opSeq {",
		"m.Tx.ID == last.txn && m.OpSeq <= last.opSeq && (m.Kind != wire.MsgOp || m.OpSeq < last.opSeq || t.h.Now() < last.replyAt || m.Slot < 0) {",
	},
	{ // a new leader does not restore the prepared transactions in its log
		"forgotten-prepared", "nodes/internal/host/leader.go",
		"range h.machine.InDoubt() {", "range h.machine.InDoubt()[:0] {",
	},
	{ // a new leader does not complete the commit decisions in its log
		"forgotten-decision", "txnproto/commit/twophase/coordinator.go",
		"	case c != nil:\n		decision.Tx, decision.Ballot = *c.Tx(), c.Merged()\n	case !co.env.Committed(&m.Tx):\n",
		"	case c != nil && c.Merged().Wrote > 0:\n		decision.Tx, decision.Ballot = *c.Tx(), c.Merged()\n	default:\n",
	},
	{ // an in-doubt participant aborts when its coordinator is silent
		"heuristic-abort", "txnproto/commit/twophase/participant.go",
		"{ b.Send(commit.Message{Kind: commit.Inquire}) }",
		"{\n	if b.State() == commit.Prepared && !p.env.Reachable(b.Coordinator()) {\n		p.variant.Finish(b, txnproto.Aborted)\n		b.End(txnproto.Aborted)\n		return\n	}\n	b.Send(commit.Message{Kind: commit.Inquire})\n}",
	},
	{ // status resolution commits although a writer has lost its record
		"resolve-missing-write", parallelCommit,
		"	case m.Kind == durable:\n		r.commitIfComplete(c)\n", "	case m.Kind == durable || r.state(c).resumed:\n		r.commitIfComplete(c)\n",
	},
	{ // status resolution aborts if a writer is unreachable, although the commit may be implicit
		"resolve-by-timeout", parallelCommit,
		"	case !s.resumed:\n", "	default:\n",
	},
	{ // a writer's new leader answers status resolution from its memory instead of its log
		"resolve-from-memory", parallelCommit,
		"	if _, ok := r.env.Record(commit.Stage, m.Tx.ID); ok {\n",
		"	if b, _ := r.env.Branch(&m.Tx); b != nil && b.State() == commit.Restored {\n		r.env.Send(m.Reply(missing))\n	} else if _, ok := r.env.Record(commit.Stage, m.Tx.ID); ok {\n",
	},
	{ // a new leader serves without asking the other shards for its pending commits
		"no-handover", "nodes/leadership.go",
		"	if promises && !first && c.cfg.Shards > 1 {", "	if promises && !first && c.cfg.Shards < 0 {",
	},
	{ // a client retries a commit that has timed out, without querying its outcome
		"timeout-as-abort", "txnproto/engine/client/coordinated.go",
		"	shard := s.branches.list[0].Shard\n",
		"	shard := s.branches.list[0].Shard\n	if !s.c.cfg.AtNodes {\n		s.branches.clear()\n		s.attempt.abort(txnproto.RPCTimeout)\n		return\n	}\n",
	},
	{ // a follower acknowledges entries and votes before they are durable
		"ack-before-fsync", "nodes/replication/raft_writer.go",
		"return w.synced == w.started", "return w.synced <= w.started",
	},
	{ // a silent client keeps its locks
		"no-lock-expiry", "nodes/internal/host/sessiontable.go",
		"b.ticks <= expiryTicks:", "b.ticks >= 0:",
	},
	{ // lost messages between controllers are not repeated
		"no-retransmission", "nodes/peertable.go",
		"		p.channel.retransmit(t.l.node, m.Link.Seq)\n", "",
	},
	{ // every write is dropped
		"dropped-writes", "nodes/internal/host/branch.go",
		"	b.tx.SetPut(p)\n}",
		"}",
	},
	{ // a read has the right version but the initial value
		"initial-value", "nodes/internal/host/rowaccess.go",
		"	storage.Read(p.machine.Store, row, op.Snapshot)\n",
		"	storage.Read(p.machine.Store, row, op.Snapshot)\n	row.Value = storage.Empty(p.machine.Store).Get(op.Key).Value\n",
	},
	{ // an install keeps the old value
		"install-old-value", "nodes/storage/store.go",
		"		v = r.version() + 1\n		s.set(r, oldVersion{p.Value, v, p.Deleted})",
		"		v = r.version() + 1\n		s.set(r, oldVersion{r.value, v, p.Deleted})",
	},
	{ // a read ignores the transaction's own write
		"own-write-ignored", "nodes/internal/host/rowaccess.go",
		"own != nil && !r.visibility",
		"own != nil && op.Kind == txnproto.Insert && !r.visibility",
	},
	{ // the host does not ask the controller about reads
		"reads-unlocked", "nodes/internal/host/interactive.go",
		"	answer := x.count(x.h.ctl.Access(&b.tx, &m.Op))\n",
		"	v := txnproto.Granted\n	if m.Op.Kind != txnproto.Read {\n		v = x.h.ctl.Access(&b.tx, &m.Op)\n	}\n	answer := x.count(v)\n",
	},
	{ // one shard omits one shared lock in a hundred
		"rare-missing-lock", "txnproto/internal/builtin/locking/twophase.go",
		"	if c.fastPath && ",
		"	if op.Kind == txnproto.Read && c.locks.Host.Shard() == 0 && tx.ID%100 == 0 {\n		return txnproto.Granted\n	}\n	if c.fastPath && ",
	},
	{ // SSI ignores committed read-only readers
		"ssi-read-only", "txnproto/internal/builtin/snapshot/ssi/ssi.go",
		"(r.readOnly && r.snapshot > w.snapshot || !r.readOnly",
		"(!r.readOnly",
	},
	{ // the log keeps only the low half of each value, so that all replicas agree on the wrong one
		"truncated-log-value", "nodes/storage/codec/codec.go",
		"le.AppendUint64(b, uint64(p.Value))",
		"le.AppendUint64(b, uint64(uint32(p.Value)))",
	},
	{ // a read of an old version returns the newest value
		"old-version-new-value", "nodes/storage/store.go",
		"row.Exists = o.value, o.version, !o.deleted",
		"row.Exists = r.value, o.version, !o.deleted",
	},
	{ // a rollback to a savepoint keeps the rows that were first written after it
		"savepoint-keeps-write", "nodes/internal/host/branch.go",
		"			b.tx.DropLastPut()\n",
		"",
	},
	{ // a scan omits its first row, unless that has been written
		"scan-omits-row", "nodes/internal/host/rowaccess.go",
		"	rows := all[from:]\n",
		"	rows := all[from:]\n	if len(rows) > 0 && rows[0].Version == 0 {\n		rows = rows[1:]\n	}\n",
	},
	{ // a scan does not see the transaction's own deletions
		"scan-sees-deleted", "nodes/internal/host/rowaccess.go",
		"p.Key >= m.Op.End || r.visibility",
		"p.Key >= m.Op.End || p.Deleted || r.visibility",
	},
	{ // deterministic execution installs, and counts, only two writes of a transaction
		"calvin-drops-write", "txnproto/engine/client/executor.go",
		"	return ran\n}\n\n// runProgram",
		"	ran.Puts = ran.Puts[:min(len(ran.Puts), 2)]\n	return ran\n}\n\n// runProgram",
	},
	{ // a new leader sends other shards rows that later transactions have overwritten
		"calvin-no-undo", "txnproto/commit/calvin/task.go",
		"overwritten != nil {", "overwritten != nil && false {",
	},
	{ // a deletion leaves a row with the value 0
		"delete-writes-zero", "nodes/internal/host/rowaccess.go",
		"txnproto.Put{Key: op.Key, Deleted: true}",
		"txnproto.Put{Key: op.Key}",
	},
	{ // a client that dies while committing blocks a new leader
		"dead-client-is-oldest", "txnproto/engine/client/oldest.go",
		" && !awaitsOnlyOutcome(s)", "",
	},
	{ // a node that reaches no leader keeps the requests that it executes
		"no-hand-back", "txnproto/engine/client/leadercache.go",
		"e.searches > topology.TicksPerTimeout", "e.searches < 0",
	},
	{ // a commit does not guard the ranges that it has scanned
		"etcd-unguarded-scan", "txnproto/internal/builtin/systems/etcd/client.go",
		"	c.guards = append(c.guards, got.ranges...)\n", "",
	},
	{ // a repeated txn is reported as aborted, although its entry has been applied
		"etcd-forgotten-commit", "txnproto/internal/builtin/systems/etcd/server.go",
		"case s.env.Committed(&m.Tx):", "case false:",
	},
	{ // a coordinator announces a commit as soon as it is logged
		"spanner-no-commit-wait", "txnproto/internal/builtin/systems/spanner/coordinator.go",
		"untilAfter(c.Tx().CommitTS); d > 0 {", "untilAfter(c.Tx().CommitTS); d > 0 && false {",
	},
	{ // a read-only transaction does not wait for prepared writers
		"spanner-no-safe-time", "txnproto/internal/builtin/systems/spanner/controller.go",
		"writtenKey(writer, op); conflict {", "writtenKey(writer, op); conflict && false {",
	},
	{ // a resolver misses writes into a range that was scanned
		"fdb-no-range-conflict", "txnproto/internal/builtin/systems/foundationdb/resolver.go",
		"	if read.hi == read.lo+1 {\n", "	if read.hi > read.lo {\n",
	},
	{ // a batch counts as committed when its first log has it
		"fdb-first-log-commits", "txnproto/internal/builtin/systems/foundationdb/commitproxy.go",
		"return c.To == m.From }", "return c.To == m.From || m.Kind == pushed }",
	},
	{ // a client retries a commit whose result is unknown
		"fdb-unknown-is-abort", "txnproto/internal/builtin/systems/foundationdb/client.go",
		"case g.committed == c.a.Tx().ID:", "case false:",
	},
	{ // a read ignores the writes in its uncertainty interval
		"crdb-no-uncertainty", "txnproto/internal/builtin/systems/cockroach/controller.go",
		"	if newest == 0 {\n", "	if newest >= 0 {\n",
	},
	{ // a refresh ignores committed writes
		"crdb-blind-refresh", "txnproto/internal/builtin/systems/cockroach/controller.go",
		"		if v.ts <= ts {\n", "		if v.ts <= t.readTS {\n",
	},
	{ // status recovery commits although an in-flight write is missing
		"crdb-missing-write", "txnproto/internal/builtin/systems/cockroach/records.go",
		"	if m.Reason != txnproto.NoReason {\n", "	if false {\n",
	},
	{ // the secondaries commit before the primary, which a resolver can still roll back
		"percolator-secondary", "txnproto/internal/builtin/systems/percolator/committer.go",
		"	c.call = commitPrimary\n",
		"	c.call = commitPrimary\n	for i := 1; i < len(c.plan.shards); i++ {\n		c.a.Send(i, commit.Message{Kind: commit.Decide, Outcome: txnproto.Committed})\n	}\n",
	},
	{ // an async commit ignores the snapshots that its shards have served
		"percolator-no-max-ts", "txnproto/internal/builtin/systems/percolator/mvcc.go",
		"max(l.minCommitTS, c.maxTS+1)", "max(l.minCommitTS, tx.TS+1)",
	},
	{ // a one-phase commit whose writes were pushed does not refresh its reads
		"crdb-one-phase-pushed", "txnproto/internal/builtin/systems/cockroach/records.go",
		"if ts > h.readTS && !h.noReads {", "if ts > h.readTS && !h.noReads && m.Shards != nil {",
	},
	{ // a row is locked with a conflict, but for_update_ts stays, so commit_ts can equal the row's version
		"tidb-no-retry", "txnproto/internal/builtin/systems/percolator/locker.go",
		"	retry = l.conflict\n", "	retry = false\n",
	},

	// Accounting bugs, which only the cost check finds.

	{ // the rows that come with predeclared locks cost no page read
		"locks-read-no-page", "nodes/pages.go",
		"checksDuplicate || op.OnlyLocks()", "checksDuplicate || op.Kind == txnproto.LockShared || op.Kind == txnproto.LockExclusive",
	},
	{ // writes that reach a shard without a branch, as FoundationDB's do, cost no page write
		"installs-write-no-page", "nodes/internal/host/commitlog.go",
		"r.Effect == commit.Install && (h.node.Data != nil || h.c.cfg.ChargeInstalls) {", "r.Effect == commit.Install && h.c.cfg.ChargeInstalls {",
	},
	{ // deterministic execution does not write its pages before the commit, or ever
		"calvin-forces-no-page", "nodes/internal/host/execution.go",
		"for h.c.cfg.PagesAtCommit && h.node.Data != nil &&", "for false &&",
	},
	{ // buffered writes cost no CPU time
		"buffered-writes-no-cpu", "nodes/node.go",
		"d += n.c.costs.bufferedService(m)", "d += 0",
	},
	{ // a message with several operations is charged for the first only
		"batch-charged-once", "nodes/cost.go",
		"		if !m.Several {\n			return c.opService", "		if true {\n			return c.opService",
	},
	{ // the controller's checks cost no CPU time
		"checks-are-free", "nodes/internal/host/cpuaccount.go",
		"time.Duration(counted.Checks-charged.Checks)*h.c.cfg.CPUCheck + ", "",
	},
	{ // a stage's thread is charged for its checks, but not for its time per transaction
		"stage-is-free", "nodes/internal/host/cpuaccount.go",
		"d := stage.cost + time.Duration(checks)", "d := time.Duration(checks)",
	},
	{ // a stored procedure's node does not pay for the replies that it receives
		"procedure-receives-free", "nodes/network.go",
		"if m.Unreceived && c.receiveForClient(m) {", "if m.Unreceived = false; false && c.receiveForClient(m) {",
	},
	{ // a message without a service time of its own, such as a vote, is received at no cost
		"votes-are-free", "nodes/node.go",
		"if d == 0 && !m.Unreceived {", "if d == 0 {",
	},
	{ // appends and their responses are sent at no cost, under both Raft and its model
		"appends-are-free", "nodes/replication/cpu.go",
		"return c.servers[n].Send(hardware.Replication, 0)", "return 0",
	},
	{ // a follower pays for one row of each append
		"apply-charged-once", "nodes/replication/cpu.go",
		"hw.Apply(shard, rows)", "hw.Apply(shard, min(rows, 1))",
	},
	{ // a log write does not spend the CPU time after its last sync
		"log-cpu-cut-short", "internal/kernel/station/writesteps.go",
		"if cfg.CPU == 0 {", "if cfg.CPU == 0 || s.writes.at(id).synced == cfg.syncs() {",
	},
	{ // clients in a group of shared-cpus send and receive at no cost
		"clients-are-free", "nodes/cpupool.go",
		"net.servers[site] = &p.clients", "net.servers[site] = nil",
	},
	{ // a write is installed without its row's latch
		"install-without-latch", "nodes/internal/host/rowlatches.go",
		"l.hold(b.tx.Puts[i].Key, cfg.Latch)", "l.hold(b.tx.Puts[i].Key, 0)",
	},
	{ // followers acknowledge entries without writing them
		"followers-skip-sync", "nodes/replication/quorum_append.go",
		"	r.write(followerWrite{int(m.entries), int(m.bytes), a.hSynced, i})\n", "	a.q.cfg.Loop.After(0, a.hSynced, i)\n",
	},
	{ // a leader commits without waiting for any follower
		"commit-without-quorum", "nodes/replication/quorum.go",
		"if 2*have > len(g.replicas) {", "if have > 0 {",
	},
	{ // a log entry is as small as if it had no rows
		"entries-without-rows", "nodes/internal/shardlog/entry.go",
		"len(e.Puts)*(e.perPut()+valueBytes)", "len(e.Puts)*e.perPut()",
	},
	{ // the model's responses are a few bytes too short, and so arrive nanoseconds early
		"model-short-response", "nodes/replication/quorum_append.go",
		"wire.MsgAppendReply, appendHeaderBytes, key", "wire.MsgAppendReply, appendHeaderBytes-8, key",
	},
	{ // under parallel sync, the model commits before the leader has synced
		"model-early-commit", "nodes/replication/quorum_append.go",
		"if m.stored > g.replicas[0].matched {", "if false {",
	},
	{ // multi-home transactions go to their homes without a global order
		"slog-no-global-order", "txnproto/internal/builtin/deterministic/slog/slog.go",
		"o.Post(o.Leader(o.Geography.Ordering), unordered{b})", "o.Post(o.Leader(o.Region), unordered{b})",
	},
	{ // a partition that only reads releases its locks before the others have theirs
		"slog-early-release", "txnproto/deterministic/replica/task.go",
		"case complete, t.s.design.SingleLog && !t.part.active:", "case complete, !t.part.active:",
	},
	{ // a transaction waits only for the locks of its first home
		"slog-first-home-only", "txnproto/deterministic/replica/scheduler.go",
		"return !slices.ContainsFunc(t.part.homes, func(home", "return !slices.ContainsFunc(t.part.homes[:1], func(home",
	},
	{ // each region resolves a deadlock in the order in which it has found the transactions
		"detock-arrival-order", "txnproto/internal/builtin/deterministic/detock/resolver.go",
		"		slices.Sort(component)\n", "",
	},
	{ // a deadlock is resolved although a transaction that it waits for may still join it
		"detock-unstable-component", "txnproto/internal/builtin/deterministic/detock/graph.go",
		"return !before.stable && !before.onStack })", "return false })",
	},
	{ // two fast quorums need not intersect
		"tapir-small-fast-quorum", "txnproto/internal/builtin/leaderless/tapir/client.go", "	return n - f/2\n", "	return max(f, 1)\n",
	},
	{ // as in the published validation, a write may precede a committed read
		"tapir-forgotten-read", "txnproto/internal/builtin/leaderless/tapir/validator.go",
		"		v.lastRead[read.Key] = max(v.lastRead[read.Key], r.ts)\n", "		_ = read\n",
	},
	{ // the coordinator keeps only the dependencies that the first replica of each shard has named
		"janus-ignored-dependency", "txnproto/internal/builtin/leaderless/janus/coordinator.go",
		"c.fast, c.deps = false, append(c.deps, deps...)", "c.fast = false",
	},
	{ // a replica orders a transaction without the dependencies of ancestors at other shards
		"janus-ignored-ancestors", "txnproto/internal/builtin/leaderless/janus/inquiries.go",
		"r.graph.commit(v, e.to)", "r.graph.commit(v, nil)",
	},
}
