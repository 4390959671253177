package audit

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"interleave/txnproto"
)

// replay feeds a trace to a ledger over two shards: even keys are on s1, odd keys on s2. The
// final state is what was installed, unless the trace overrides it.
//
//	write TXN REQUEST KEY [SAVEPOINTS]    rollback TXN SAVEPOINT
//	commit|commit-more|abort TXN REQUEST  install TXN KEY VERSION    final KEY VERSION VALUE
func replay(t *testing.T, trace string) (before, after Findings) {
	shardOf := func(k txnproto.Key) txnproto.ShardID { return txnproto.ShardID(k % 2) }
	l := NewLedger(shardOf, func(k txnproto.Key) string { return fmt.Sprint("key ", k) })
	state := map[txnproto.Key]txnproto.Row{}
	for step := range strings.SplitSeq(trace, ";") {
		words := strings.Fields(step)
		var n [4]uint64
		for i, w := range words[1:] {
			n[i], _ = strconv.ParseUint(w, 10, 64)
		}
		txn, request := txnproto.TxnID(n[0]), txnproto.RequestID(n[1])
		switch words[0] {
		case "write":
			l.Wrote(txn, request, txnproto.Key(n[2]), int32(n[3]))
		case "rollback":
			l.RolledBackTo(txn, int32(n[1]))
		case "commit", "commit-more":
			l.Ended(txn, request, txnproto.Committed, words[0] == "commit-more")
		case "abort":
			l.Ended(txn, request, txnproto.Aborted, false)
		case "install":
			p := txnproto.Put{Key: txnproto.Key(n[1]), Version: txnproto.Version(n[2]), Value: txnproto.Value(100 + txn)}
			l.Installed(shardOf(p.Key), txn, []txnproto.Put{p})
			if p.Version > state[p.Key].Version {
				state[p.Key] = txnproto.Row{Value: p.Value, Version: p.Version, Exists: true}
			}
		case "final":
			state[txnproto.Key(n[0])] = txnproto.Row{Version: txnproto.Version(n[1]), Value: txnproto.Value(n[2]), Exists: n[2] != 0}
		default:
			t.Fatalf("unknown step %q", step)
		}
	}
	return l.Findings(), l.Close(func(k txnproto.Key) txnproto.Row { return state[k] })
}

func TestLedgerAcceptsCorrectTraces(t *testing.T) {
	for name, trace := range map[string]string{
		"participant installs after the acknowledgement": "write 1 1 4; write 1 1 7; install 1 4 1; commit 1 1; install 1 7 1",
		"retry after an abort":                           "write 1 1 4; abort 1 1; write 2 1 4; install 2 4 1; commit 2 1",
		"unknown outcome, installed everywhere":          "write 1 1 4; write 1 1 7; install 1 4 1; install 1 7 1",
		"unknown outcome, installed nowhere":             "write 1 1 4; write 1 1 7",
		"two transactions in one request":                "write 1 1 4; commit-more 1 1; write 2 1 4; install 1 4 1; install 2 4 2; commit 2 1",
		"key written twice":                              "write 1 1 4; write 1 1 2; write 1 1 4; install 1 4 1; install 1 2 1; commit 1 1",
		"write undone by a savepoint":                    "write 1 1 4; write 1 1 7 1; write 1 1 4 2; rollback 1 1; install 1 4 1; commit 1 1",
		"obsolete write under the Thomas write rule":     "write 1 1 4; write 2 2 4; install 2 4 9; install 1 4 5; commit 1 1; commit 2 2",
	} {
		if _, got := replay(t, trace); got != (Findings{}) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestLedgerFindsViolations(t *testing.T) {
	for _, c := range []struct {
		name, trace string
		want        Findings
		early       bool // found without the final state
	}{
		{
			name: "acknowledged commit is lost", trace: "write 1 1 7; commit 1 1",
			want: Findings{Durability: "T1 was acknowledged as committed, but its write of key 7 on s2 was never installed"},
		},
		{
			name: "installed write is rolled back", trace: "write 1 1 4; install 1 4 1; commit 1 1; final 4 0 55",
			want: Findings{Durability: "key 4 on s1 ends at version 0 (value 55), but T1 installed version 1 (value 101)"},
		},
		{
			name: "version is reused for another value", trace: "write 1 1 4; install 1 4 1; commit 1 1; final 4 1 55",
			want: Findings{Durability: "key 4 on s1 ends at version 1 (value 55), but T1 installed version 1 (value 101)"},
		},
		{
			name: "row disappears", trace: "write 1 1 4; install 1 4 1; commit 1 1; final 4 1 0",
			want: Findings{Durability: "key 4 on s1 ends at version 1 (absent), but T1 installed version 1 (value 101)"},
		},
		{
			name: "duplicate apply", trace: "write 1 1 4; install 1 4 1; install 1 4 2; commit 1 1", early: true,
			want: Findings{ExactlyOnce: "s1 installed T1 twice, the second time with key 4"},
		},
		{
			name: "duplicate apply after the acknowledgement", trace: "write 1 1 7; install 1 7 1; commit 1 1; install 1 7 2", early: true,
			want: Findings{ExactlyOnce: "s2 installed T1 twice, the second time with key 7"},
		},
		{
			name: "retry of an attempt that committed", trace: "write 1 1 4; install 1 4 1; write 2 1 4; install 2 4 2; commit 2 1", early: true,
			want: Findings{ExactlyOnce: "request 1 was committed by both T1 and T2, which wrote key 4 on s1"},
		},
		{
			name: "unfenced status answer", trace: "write 1 1 4; abort 1 1; write 2 1 4; install 2 4 1; commit 2 1; install 1 4 2", early: true,
			want: Findings{
				ExactlyOnce: "request 1 was committed by both T2 and T1, which wrote key 4 on s1",
				Atomicity:   "T1 was reported as aborted, but its write of key 4 on s1 was installed",
			},
		},
		{
			name: "abort reported after the install", trace: "write 1 1 7; install 1 7 1; abort 1 1", early: true,
			want: Findings{Atomicity: "T1 was reported as aborted, but its write of key 7 on s2 was installed"},
		},
		{
			name: "participant forgets that it prepared", trace: "write 1 1 4; write 1 1 7; install 1 4 1; commit 1 1",
			want: Findings{
				Durability: "T1 was acknowledged as committed, but its write of key 7 on s2 was never installed",
				Atomicity:  "T1 is partly installed: key 4 on s1 is, but key 7 on s2 is not",
			},
		},
		{
			name: "partial commit of a dead client", trace: "write 1 1 4; write 1 1 7; install 1 7 1",
			want: Findings{Atomicity: "T1 is partly installed: key 7 on s2 is, but key 4 on s1 is not"},
		},
		{
			name: "undone write is installed", trace: "write 1 1 4; write 1 1 7 1; rollback 1 1; install 1 7 1; install 1 4 1; commit 1 1", early: true,
			want: Findings{Atomicity: "s2 installed key 7 for T1, whose write set does not contain it"},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			before, after := replay(t, c.trace)
			if after != c.want {
				t.Errorf("got  %+v\nwant %+v", after, c.want)
			}
			if c.early && before != c.want || !c.early && before != (Findings{}) {
				t.Errorf("before the final state: %+v", before)
			}
		})
	}
}
