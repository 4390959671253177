package stepwise

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// facts are the observations of one attempt under a system, from which a systemGuide explains its steps.
type facts struct {
	t         *systemTrace
	p         *program
	tx        *txnproto.Info
	began     event.Time
	released  event.Time // see systemTrace.release; 0: never
	idleAfter int        // the latest operation after which the program has paused, or -1
	wait      block      // the latest
	resolved  bool       // that wait is over, although the client may not know it yet

	reads    []observedRead
	writes   []txnproto.Key
	writesAt map[int]int // by savepoint: the length of writes

	// Of the operation in progress:
	messages  []message
	shown     int            // the messages that an earlier step lists
	firstRead int            // in reads
	fetched   []txnproto.Row // in the latest reply, before the client has applied its buffered writes to them
}

// observedRead is a read of a committed version.
type observedRead struct {
	key       txnproto.Key
	version   txnproto.Version
	forUpdate bool
}

// installed is a committed write.
type installed struct {
	key     txnproto.Key
	version txnproto.Version
	writer  schedule.Txn
	at      event.Time
}

// message is one that a client has sent or received.
type message struct {
	name string // as its commit protocol declares it
	sent bool
}

func (f *facts) add(m message) { f.messages = append(f.messages, m) }

// rowsOf returns the rows in the result of op.
func rowsOf(op *txnproto.Op, res *txnproto.Result) []txnproto.Row {
	if op.Kind == txnproto.Scan {
		return slices.Clone(res.Rows)
	}
	return []txnproto.Row{res.Row}
}

// observe records the result of an operation. Its reads are the rows that the shard has returned, even if the
// program does not see them: the row that an insert checks, or one that a buffered write hides from a scan.
func (f *facts) observe(op *txnproto.Op, res *txnproto.Result) {
	rows := f.fetched
	if f.local() {
		rows = rowsOf(op, res)
	}
	if op.Kind.Writes() {
		f.writes = append(f.writes, op.Key)
	}
	if !op.Kind.Reads() {
		return
	}
	for k := op.Key; k < max(op.End, op.Key+1); k++ {
		row := txnproto.Row{Key: k} // a scan omits a row that has never existed
		if i := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Key == k }); i >= 0 {
			row = rows[i]
		}
		if !row.Own && !row.Skipped {
			f.reads = append(f.reads, observedRead{k, row.Version, op.Kind == txnproto.ReadForUpdate || op.Kind == txnproto.Insert})
		}
	}
}

// completed starts the next operation.
func (f *facts) completed() {
	if !f.beforeFirstRequest() {
		f.messages, f.shown, f.firstRead = nil, 0, len(f.reads)
	}
}

// beforeFirstRequest reports whether the operation precedes program.startsAt, to which the messages so far belong.
func (f *facts) beforeFirstRequest() bool {
	return f.p.startsAt > 0 && f.p.current < f.p.ops[f.p.startsAt]
}

// newMessages lists the messages that no step has listed yet.
func (f *facts) newMessages() []string {
	var parts []string
	for _, m := range f.messages[f.shown:] {
		part := "receives " + m.name
		if m.sent {
			part = "sends " + m.name
		}
		if !slices.Contains(parts[max(len(parts)-2, 0):], part) { // heartbeats repeat throughout a wait
			parts = append(parts, part)
		}
	}
	if f.shown = len(f.messages); parts == nil {
		return nil
	}
	return []string{strings.Join(parts, ", ")}
}

func (f *facts) op() *schedule.Op { return f.p.operation() }

// committing reports whether the operation in progress is the commit.
func (f *facts) committing() bool { return f.op() != nil && f.op().Kind == schedule.Commit }

// sent reports whether the client has sent a message of that name for the operation in progress.
func (f *facts) sent(name string) bool { return slices.Contains(f.messages, message{name, true}) }

// sentAfterReply is like sent, but ignores what precedes a shard's first reply.
func (f *facts) sentAfterReply(name string) bool {
	reply := slices.Index(f.messages, message{"reply", false})
	return reply >= 0 && slices.Contains(f.messages[reply:], message{name, true})
}

// local reports whether the operation has completed without a request to a shard.
func (f *facts) local() bool { return !f.sent("op") }

// readsOwn reports whether the operation has read only the attempt's own writes.
func (f *facts) readsOwn() bool { return f.op().Kind.Reads() && f.firstRead == len(f.reads) }

// readsForUpdate returns the keys that the attempt has read FOR UPDATE, or checked for an insert.
func (f *facts) readsForUpdate() (keys []txnproto.Key) {
	for _, r := range f.reads {
		if r.forUpdate {
			keys = append(keys, r.key)
		}
	}
	return keys
}

// overwritten returns the first committed write that has replaced the version of one of reads, or nil.
func (f *facts) overwritten(reads []observedRead) *installed {
	return f.firstWrite(func(w installed) bool {
		return slices.ContainsFunc(reads, func(r observedRead) bool { return r.key == w.key && r.version < w.version })
	})
}

// concurrentWrite returns the first write of one of keys that has committed since the attempt began, or nil.
func (f *facts) concurrentWrite(keys ...txnproto.Key) *installed {
	return f.firstWrite(func(w installed) bool { return w.at > f.began && slices.Contains(keys, w.key) })
}

// concurrentWriteOfItem is concurrentWrite for the item of the operation in progress.
func (f *facts) concurrentWriteOfItem() *installed {
	if op := f.op(); op.Item != "" && op.Kind != schedule.Scan {
		return f.concurrentWrite(f.t.workload.key(op.Item))
	}
	return nil
}

func (f *facts) firstWrite(match func(installed) bool) *installed {
	if i := slices.IndexFunc(f.t.versions, func(w installed) bool { return w.writer != f.p.txn && match(w) }); i >= 0 {
		return &f.t.versions[i]
	}
	return nil
}

// name describes a write: "T1's write of x".
func (f *facts) name(w *installed) string {
	return fmt.Sprintf("%v's write of %s", w.writer, f.t.workload.name(w.key))
}

// hidden returns a clause that names a committed write that the read has not seen, or "".
func (f *facts) hidden() string {
	if w := f.overwritten(f.reads[f.firstRead:]); w != nil {
		return ", which excludes " + f.name(w)
	}
	return ""
}

// changedRead says which of the attempt's reads is out of date.
func (f *facts) changedRead() string {
	if w := f.overwritten(f.reads); w != nil {
		return fmt.Sprintf("%v has written %s, which %v read", w.writer, f.t.workload.name(w.key), f.p.txn)
	}
	return fmt.Sprintf("another transaction has written an item that %v read", f.p.txn)
}
