package replication

import (
	"reflect"
	"slices"
	"testing"

	"github.com/hashicorp/raft"
	"pgregory.net/rapid"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

func wantEntries(t *rapid.T, g raftLog, want []raft.Log) {
	var got []raft.Log
	first, last := g.span()
	for i := max(first, 1) - 1; i <= last+1; i++ {
		var l raft.Log
		if g.get(i, &l) {
			got = append(got, l)
		}
	}
	if len(got)+len(want) > 0 && !reflect.DeepEqual(got, want) {
		t.Fatalf("the log holds %v, want %v", got, want)
	}
}

func TestRaftLogAgreesWithSlice(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		var g raftLog
		var want []raft.Log
		var commands commandBuffer
		next := raft.Log{Index: 1}
		t.Repeat(map[string]func(*rapid.T){
			"command": func(t *rapid.T) {
				for range rapid.IntRange(1, 8).Draw(t, "entries") {
					puts := make([]txnproto.Put, rapid.SampledFrom([]int{0, 1, 2, 300, 1000}).Draw(t, "puts"))
					l := next
					l.Data = commands.encode(&shardlog.Entry{Txn: txnproto.TxnID(l.Index), Puts: puts})
					g.add(&l)
					l.Data = slices.Clone(l.Data)
					want = append(want, l)
					next.Index++
				}
			},
			"term": func(*rapid.T) { next.Term++ },
			"noop": func(*rapid.T) {
				l := raft.Log{Index: next.Index, Term: next.Term, Type: raft.LogNoop}
				g.add(&l)
				want = append(want, l)
				next.Index++
			},
			"split": func(t *rapid.T) {
				n := rapid.IntRange(0, len(want)).Draw(t, "before")
				index := next.Index - uint64(len(want)-n)
				before, from := g.split(index)
				wantEntries(t, before, want[:n])
				wantEntries(t, from, want[n:])
				if rapid.Bool().Draw(t, "truncate") {
					g, want, next.Index = before, want[:n], index
				} else {
					g, want = from, want[n:]
				}
			},
		})
		wantEntries(t, g, want)
	})
}

func TestRaftLogJoinsAdjacentCommands(t *testing.T) {
	var g raftLog
	var commands commandBuffer
	for i := range uint64(100) {
		g.add(&raft.Log{Index: i + 1, Data: commands.encode(&shardlog.Entry{})})
	}
	if len(g) != 1 {
		t.Errorf("100 commands of one block take %d segments, want 1", len(g))
	}
}
