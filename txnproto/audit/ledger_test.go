package audit

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// tens has the keys 0 to 9, each with ten times its key as its value.
type tens struct{ txnproto.Workload }

func (tens) InitialKeys() uint64                   { return 10 }
func (tens) Initial(k txnproto.Key) txnproto.Value { return txnproto.Value(10 * k) }

// bench drives a ledger over two shards: even keys are on s1, odd keys on s2.
type bench struct {
	*Ledger
	now   event.Time
	state map[txnproto.Key]txnproto.Row
}

func newBench() *bench {
	b := &bench{state: map[txnproto.Key]txnproto.Row{}}
	b.Ledger = NewLedger(Config{
		Workload: tens{}, Clients: 10, Staleness: time.Second,
		ShardOf:    func(k txnproto.Key) txnproto.ShardID { return txnproto.ShardID(k % 2) },
		Now:        func() event.Time { return b.now },
		DirtyReads: [txnproto.NumLevels]bool{txnproto.ReadUncommitted: true},
		KeyName:    func(k txnproto.Key) string { return fmt.Sprint("key ", k) },
		ValueName:  func(_ txnproto.Key, v txnproto.Value) string { return fmt.Sprint(v) },
	})
	return b
}

func (b *bench) do(tx *txnproto.Info, step txnproto.Step, act txnproto.Action, res *txnproto.Result) {
	if res == nil {
		b.Stepped(tx, step, &act)
	} else {
		b.Returned(tx, step, &act, res)
	}
}

func (b *bench) op(tx *txnproto.Info, op txnproto.Op, row txnproto.Row) {
	b.do(tx, txnproto.StepOp, txnproto.Action{Op: op}, &txnproto.Result{Row: row})
}

func (b *bench) install(txn txnproto.TxnID, row txnproto.Row) {
	b.Installed(b.ShardOf(row.Key), txn, putOf(row))
	if row.Version > b.state[row.Key].Version {
		b.state[row.Key] = row
	}
}

func (b *bench) close() Findings { return b.Close(maps.Values(b.state)) }

func putOf(r txnproto.Row) []txnproto.Put {
	return []txnproto.Put{{Key: r.Key, Value: r.Value, Deleted: !r.Exists, Version: r.Version}}
}

// parseRow reads KEY[=VALUE][@VERSION|@own|@dirty|@skipped]. Without a value the row is absent.
func parseRow(text string) txnproto.Row {
	text, tag, _ := strings.Cut(text, "@")
	key, value, exists := strings.Cut(text, "=")
	k, _ := strconv.Atoi(key)
	v, _ := strconv.Atoi(value)
	n, _ := strconv.Atoi(tag)
	return txnproto.Row{
		Key: txnproto.Key(k), Value: txnproto.Value(v), Exists: exists, Version: txnproto.Version(n),
		Own: tag == "own", Dirty: tag == "dirty", Skipped: tag == "skipped",
	}
}

// parseRows returns a step's rows, or one zero row if it has none.
func parseRows(words []string) []txnproto.Row {
	rows := make([]txnproto.Row, max(len(words), 1))
	for i, w := range words {
		rows[i] = parseRow(w)
	}
	return rows
}

// replay runs a trace of steps "TXN VERB ROW...". Transaction 12 is client 1's, and belongs to
// request 1. The final state is what was installed, unless the trace overrides it.
func replay(t *testing.T, trace string) Findings {
	b, started := newBench(), map[int]bool{}
	for step := range strings.SplitSeq(trace, ";") {
		words := strings.Fields(step)
		id, _ := strconv.Atoi(words[0])
		tx := &txnproto.Info{ID: txnproto.TxnID(id), Client: txnproto.ClientID(id / 10), Request: txnproto.RequestID(id / 10)}
		if tx.Client == 9 {
			tx.Level = txnproto.ReadUncommitted
		}
		if id > 0 && !started[id] {
			started[id] = true
			b.Started(tx)
		}
		if !b.step(tx, words[1], parseRows(words[2:])) {
			t.Fatalf("unknown step %q", step)
		}
	}
	return b.close()
}

func (b *bench) step(tx *txnproto.Info, verb string, rows []txnproto.Row) bool {
	r := rows[0]
	switch verb {
	case "read":
		b.op(tx, txnproto.Op{Kind: txnproto.Read, Key: r.Key}, rows[len(rows)-1])
	case "try-read":
		b.op(tx, txnproto.Op{Kind: txnproto.ReadForUpdate, Key: r.Key, Wait: txnproto.WaitSkip}, r)
	case "write":
		b.op(tx, txnproto.Op{Kind: txnproto.Write, Key: r.Key, Value: r.Value}, txnproto.Row{Key: r.Key, Skipped: r.Skipped})
	case "delete":
		b.op(tx, txnproto.Op{Kind: txnproto.Delete, Key: r.Key}, r)
	case "increment":
		b.op(tx, txnproto.Op{Kind: txnproto.Modify, Key: r.Key, Value: 1}, r)
	case "insert": // the new row, and the row found
		b.op(tx, txnproto.Op{Kind: txnproto.Insert, Key: r.Key, Value: r.Value}, rows[1])
	case "scan": // START=END@LIMIT, and the rows found
		op := txnproto.Op{Kind: txnproto.Scan, Key: r.Key, End: txnproto.Key(r.Value), Limit: uint32(r.Version), SQL: txnproto.Backward}
		b.do(tx, txnproto.StepOp, txnproto.Action{Op: op}, &txnproto.Result{Rows: rows[1:]})
	case "refused-batch": // of three writes, the second is refused
		var ops []txnproto.Op
		for _, r := range rows {
			ops = append(ops, txnproto.Op{Kind: txnproto.Write, Key: r.Key, Value: r.Value})
		}
		res := txnproto.Result{Rows: []txnproto.Row{{Key: r.Key}, {}, {}}, Row: txnproto.Row{Key: rows[1].Key, Skipped: true}, Refused: txnproto.CannotLock}
		b.do(tx, txnproto.StepOps, txnproto.Action{Ops: ops}, &res)
	case "savepoint":
		b.do(tx, txnproto.StepSavepoint, txnproto.Action{Savepoint: int(r.Key)}, nil)
	case "rollback-to":
		b.do(tx, txnproto.StepRollbackTo, txnproto.Action{Savepoint: int(r.Key)}, nil)
	case "commit":
		b.do(tx, txnproto.StepCommit, txnproto.Action{}, nil)
	case "committed", "committed-more":
		b.Ended(tx, txnproto.Committed, verb == "committed-more")
	case "aborted":
		b.Ended(tx, txnproto.Aborted, false)
	case "install":
		b.install(tx.ID, r)
	case "take-back":
		b.TakenBack(tx.ID, putOf(r))
	case "final":
		b.state[r.Key] = r
	case "lose":
		delete(b.state, r.Key)
	default:
		return false
	}
	return true
}

// wrote is T10's committed write of 5 to key 4.
const wrote = "10 write 4=5; 10 commit; 10 install 4=5@1; 10 committed; "

func TestLedgerAcceptsCorrectTraces(t *testing.T) {
	for name, trace := range map[string]string{
		"install after the acknowledgement": "10 write 4=1; 10 write 7=2; 10 commit; 10 install 4=1@1; 10 committed; 10 install 7=2@1",
		"retry after an abort":              "10 write 4=1; 10 commit; 10 aborted; 11 write 4=2; 11 commit; 11 install 4=2@1; 11 committed",
		"unknown outcome, installed":        "10 write 4=1; 10 write 7=2; 10 commit; 10 install 4=1@1; 10 install 7=2@1",
		"unknown outcome, not installed":    "10 write 4=1; 10 write 7=2; 10 commit",
		"two transactions in one request":   "10 write 4=1; 10 commit; 10 committed-more; 11 write 4=2; 11 commit; 10 install 4=1@1; 11 install 4=2@2; 11 committed",
		"own writes":                        "10 increment 4=40; 10 increment 4=41@own; 10 delete 4; 10 read 4@own; 10 insert 4=9 4@own; 10 commit; 10 install 4=9@1",
		"nested savepoints":                 "10 write 4=1; 10 savepoint 1; 10 write 7=2; 10 savepoint 2; 10 write 4=3; 10 rollback-to 1; 10 read 4=1@own; 10 read 7=70; 10 commit; 10 install 4=1@1; 10 committed",
		"Thomas write rule":                 "10 write 4=1; 20 write 4=2; 10 commit; 20 commit; 20 install 4=2@9; 30 read 4=1@5; 10 install 4=1@5; 30 read 4=1@5",
		"old versions":                      wrote + "20 delete 4; 20 commit; 20 install 4@2; 30 read 4=40; 30 read 4=5@1; 30 read 4@2",
		"read ahead of the log":             "10 write 4=1; 10 commit; 20 read 4=1@1; 10 install 4=1@1",
		"exposed write that is undone":      "10 write 4=1; 20 read 4=1@7; 10 aborted; 10 take-back 4=1@7; 30 read 4=1@7",
		"dirty read at read uncommitted":    "10 write 4=1; 90 read 4=1@dirty",
		"SKIP LOCKED":                       "10 try-read 4@skipped",
		"scans":                             wrote + "20 write 11=1; 20 scan 8=20 8=80 9=90 11=1@own; 20 scan 3=9@2 3=30 4=5@1; 20 scan 0=9 7@skipped 8=80",
		"refused batch":                     "10 refused-batch 0=1 3=2 4=3; 10 commit; 10 install 0=1@1; 10 committed",
		"refused batch, key 0 not written":  "10 refused-batch 2=1 3=2 0=3; 10 commit; 10 install 2=1@1; 10 committed",
	} {
		if got := replay(t, trace); got != (Findings{}) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestLedgerFindsViolations(t *testing.T) {
	for _, c := range []struct{ trace, check, want string }{
		{"10 read 4=41", "reads", "T10 read 41 at version 0 of key 4 on s1; expected 40, the initial state"},
		{"10 read 12=0", "reads", "T10 read 0 at version 0 of key 12 on s1; expected no row"},
		{wrote + "20 read 4=40@1", "reads", "T20 read 40 at version 1 of key 4 on s1; expected 5, which T10 wrote"},
		{wrote + "20 read 4@1", "reads", "T20 read no row at version 1 of key 4 on s1; expected 5"},
		{wrote + "20 write 4=6; 20 commit; 20 install 4=6@2; 30 read 4=6@1", "reads", "T30 read 6 at version 1 of key 4 on s1; expected 5"},
		{"20 read 4=6@1; " + wrote + "20 aborted", "reads", "T20 read 6 at version 1 of key 4 on s1; expected 5"},
		{"20 read 4=5@1; 30 read 4=6@1; " + wrote + "20 aborted", "reads", "T30 read 6 at version 1 of key 4 on s1, but T20 read 5"},
		{wrote + "20 read 4=5@2", "reads", "T20 read 5 at version 2 of key 4 on s1, which was never installed"},
		{"10 write 4=1; 10 take-back 4=1@7; 20 read 4=2@7", "reads", "expected 1, which T10 wrote"},
		{"10 write 4=1; 10 read 4=40", "reads", "T10 read 40 at key 4 on s1, not its own write; expected 1"},
		{"10 write 4=1; 10 write 4=2; 10 read 4=1@own", "reads", "expected 2"},
		{"10 savepoint 1; 10 write 4=1; 10 rollback-to 1; 10 read 4=1@own", "reads", "as its own write, but has none"},
		{"10 read 4=1@dirty", "reads", "which its isolation level prohibits"},
		{"10 read 4 5=50", "reads", "T10 asked for key 4 on s1, but got key 5 on s2"},
		{"10 write 4=1@skipped", "reads", "without SKIP LOCKED"},
		{"10 scan 2=5 2=20 4=40", "reads", "a scan of T10 omitted key 3 on s2; expected 30"},
		{"10 scan 2=9@3 2=20 3=30", "reads", "omitted key 4"},
		{"10 scan 2=4 2=20 3=30 4=40", "reads", "got key 4 on s1 outside that range"},
		{"10 scan 2=4 2=20 2=20 3=30", "reads", "twice"},
		{"10 scan 2=4 2=20 3=31", "reads", "expected 30"},
		{"10 write 11=1; 10 scan 9=20 9=90", "reads", "omitted its own write of 1 at key 11"},
		{"10 write 4=1; 10 commit; 10 install 4=2@1", "writes", "T10 wrote 1 at key 4 on s1, but s1 installed 2"},
		{"10 increment 4=40; 10 commit; 10 install 4=1@1", "writes", "T10 wrote 41 at key 4 on s1, but s1 installed 1"},
		{"10 delete 4; 10 commit; 10 install 4=0@1", "writes", "T10 wrote a deletion of key 4 on s1, but s1 installed 0"},
		{"10 insert 4=1 4=40", "writes", "T10 inserted key 4 on s1, which already held 40"},
		{wrote + "20 write 4=6; 20 commit; 20 install 4=6@1", "writes", "as version 1 of key 4 on s1, which already existed"},
		{"10 write 4=1; 10 commit; 10 committed", "durability", "T10 was acknowledged as committed, but its write of 1 at key 4 on s1 was never installed; the last committed state is 40"},
		{wrote + "0 final 4=40@1", "durability", "key 4 on s1 ends at version 1 with 40; expected 5, since T10 installed version 1"},
		{wrote + "0 final 4=5@2", "durability", "ends at version 2"},
		{wrote + "0 lose 4", "durability", "key 4 on s1 ends at version 0 with 40; expected 5"},
		{wrote + "0 final 6@1", "durability", "key 6 on s1 ends at version 1 with no row; expected 60, since no transaction wrote it"},
		{wrote + "10 install 4=5@2", "exactly-once", "s1 installed T10 twice, the second time with 5 at key 4"},
		{"10 write 4=1; 10 commit; 10 install 4=1@1; 10 install 4=1@2", "exactly-once", "installed T10 twice"},
		{wrote + "11 read 4=5@1", "exactly-once", "request 1 was committed by T10, and then executed again by T11"},
		{"10 write 4=1; 10 commit; 10 install 4=1@1; 11 read 4=1@1", "exactly-once", "executed again by T11, after T10 had installed 1 at key 4"},
		{"10 write 4=1; 10 write 7=2; 10 commit; 10 install 4=1@1", "atomicity", "T10 is partly installed: 1 at key 4 on s1 is, but 2 at key 7 on s2 is not"},
		{"10 write 4=1; 10 commit; 10 install 4=1@1; 10 aborted", "atomicity", "T10 was reported as aborted, but installed 1 at key 4"},
		{"10 write 4=1; 10 commit; 10 aborted; 10 install 4=1@1", "atomicity", "s1 installed 1 at key 4 for T10, which was reported as aborted"},
		{"10 write 4=1; 10 install 4=1@1", "atomicity", "has not asked to commit"},
		{"10 write 4=1; 10 commit; 10 install 4=1@1; 10 install 6=1@1", "atomicity", "s1 installed 1 at key 6 for T10"},
		{"10 savepoint 1; 10 write 4=1; 10 rollback-to 1; 10 commit; 10 install 4=1@1", "atomicity", "installed 1 at key 4"},
		{"10 read 4=40; 10 committed", "atomicity", "had not asked to commit"},
	} {
		f := replay(t, c.trace)
		for check, got := range map[string]Violation{"reads": f.Reads, "writes": f.Writes, "durability": f.Durability, "exactly-once": f.ExactlyOnce, "atomicity": f.Atomicity} {
			if check == c.check && !strings.Contains(string(got), c.want) || check != c.check && got != "" {
				t.Errorf("%s: %s: %q; want only %s: %q", c.trace, check, got, c.check, c.want)
			}
		}
	}
}

// overwrite commits n transactions of client 0, a millisecond apart, that each write their number to key.
func (b *bench) overwrite(key txnproto.Key, n int) {
	for range n {
		b.now = b.now.Add(time.Millisecond)
		i := b.now / event.Time(time.Millisecond)
		tx := &txnproto.Info{ID: txnproto.TxnID(i), Request: txnproto.RequestID(i)}
		b.Started(tx)
		b.op(tx, txnproto.Op{Kind: txnproto.Write, Key: key, Value: txnproto.Value(i)}, txnproto.Row{Key: key})
		b.do(tx, txnproto.StepCommit, txnproto.Action{}, nil)
		b.install(tx.ID, txnproto.Row{Key: key, Value: txnproto.Value(i), Version: txnproto.Version(i), Exists: true})
		b.Ended(tx, txnproto.Committed, false)
	}
}

func TestLedgerRetainsWhatOpenAttemptsMayRead(t *testing.T) {
	b, reader := newBench(), &txnproto.Info{ID: 1 << 40, Request: 1 << 40, Client: 1}
	read := func(version, value int) {
		b.op(reader, txnproto.Op{Key: 4}, txnproto.Row{Key: 4, Version: txnproto.Version(version), Value: txnproto.Value(value), Exists: true})
	}
	b.overwrite(4, 20*segmentLen)
	if n := len(b.versions.superseded.segments); n > minSegments || len(b.unsettled.inOrder()) > 0 || len(b.free) > 1 {
		t.Errorf("retained %d segments, %d attempts and %d free records", n, len(b.unsettled.inOrder()), len(b.free))
	}
	b.Started(reader)
	b.overwrite(4, 20*segmentLen)
	read(1, 2)
	if f := b.close(); f != (Findings{}) || b.Unverified() != 1 {
		t.Errorf("read of a discarded version: %+v, %d unverified", f, b.Unverified())
	}
	read(20*segmentLen-999, 0) // within Staleness of the reader's begin
	if f := b.Findings(); !strings.Contains(string(f.Reads), fmt.Sprint("expected ", 20*segmentLen-999)) {
		t.Errorf("read of a retained version: %+v", f)
	}
}

func TestVersionLogIsBounded(t *testing.T) {
	var l versionLog
	for i := range maxSegments + 10 {
		if l.append(version{}); i > 0 {
			l.trim(0, 0)
		}
		l.end += segmentLen - 1
	}
	if len(l.segments) != maxSegments || l.first != 10*segmentLen {
		t.Errorf("%d segments from %d", len(l.segments), l.first)
	}
}

func TestVersionTableAgreesWithMap(t *testing.T) {
	table, model := newVersionTable(5000), map[txnproto.Key]version{}
	for i := range txnproto.Key(9000) {
		k := i * 7919 % 12000 << (i % 3 / 2 * 40)
		if _, ok := model[k]; ok != (table.get(k).state != 0) {
			t.Fatalf("key %d: present is not %v", k, ok)
		} else if !ok {
			model[k] = newVersion(txnproto.Version(i+1), content{txnproto.Value(i), true}, 1)
			table.add(k, model[k])
		}
	}
	got := map[txnproto.Key]version{}
	for k, v := range table.all {
		got[k] = *v
	}
	if !maps.Equal(got, model) || table.keys != len(model) || table.direct == nil {
		t.Errorf("%d keys, want %d", len(got), len(model))
	}
}

func TestLargeWriteSetRollsBack(t *testing.T) {
	var s writeSet
	for k := range txnproto.Key(4 * maxSearched) {
		if k == maxSearched/2 || k == 2*maxSearched {
			s.setSavepoint(int(k))
		}
		s.set(k, content{1, true})
		s.set(0, content{txnproto.Value(k), true})
	}
	for _, n := range []int{2 * maxSearched, maxSearched / 2} {
		s.rollBackTo(n)
		s.set(1000, content{})
		keys := slices.DeleteFunc([]txnproto.Key{1, txnproto.Key(n - 1), txnproto.Key(n), 1000}, func(k txnproto.Key) bool { return s.get(k) == nil })
		if len(keys) != 3 || slices.Contains(keys, txnproto.Key(n)) || s.get(0).value != txnproto.Value(n-1) {
			t.Errorf("after a rollback to %d: keys %v, first value %d", n, keys, s.get(0).value)
		}
	}
}
