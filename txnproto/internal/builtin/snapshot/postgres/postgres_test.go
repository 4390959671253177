package postgres

import (
	"fmt"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
)

// The conflicting row locks of the manual, table 13.3.
func TestRowLockConflicts(t *testing.T) {
	strengths := []txnproto.Strength{txnproto.ForKeyShare, txnproto.ForShare, txnproto.ForNoKeyUpdate, txnproto.ForUpdate}
	conflicts := [][]bool{
		{false, false, false, true},
		{false, false, true, true},
		{false, true, true, true},
		{true, true, true, true},
	}
	// What statements take by themselves, by place in strengths.
	takes := map[txnproto.OpKind]int{txnproto.Write: 2, txnproto.Modify: 2, txnproto.Delete: 3, txnproto.ReadForUpdate: 3}
	var ops []txnproto.Op
	var strength []int
	for i, s := range strengths {
		ops, strength = append(ops, txnproto.Op{Kind: txnproto.ReadForUpdate, Key: 1, Strength: s}), append(strength, i)
	}
	for _, k := range []txnproto.OpKind{txnproto.Write, txnproto.Modify, txnproto.Delete, txnproto.ReadForUpdate} {
		ops, strength = append(ops, txnproto.Op{Kind: k, Key: 1}), append(strength, takes[k])
	}
	for i, held := range ops {
		for j, wanted := range ops {
			d := controltest.NewDriver(controltest.Config{
				Protocol: txnproto.MustProtocol("postgres"), Shards: 1, Keys: 3, Present: []txnproto.Key{1},
			})
			first, second := d.Begin(1, nil), d.Begin(2, nil)
			d.Start(first, held)
			d.Start(second, wanted)
			if got, want := d.Waits(second), conflicts[strength[i]][strength[j]]; got != want {
				t.Errorf("%v of strength %d waits for %v of strength %d: %v, want %v", wanted.Kind, strength[j], held.Kind, strength[i], got, want)
			}
		}
	}
}

// Five anomalies by steps in a given order, at each level: what PostgreSQL 17 does.
func TestFiveAnomalies(t *testing.T) {
	const (
		happens   = "happens"
		prevented = "prevented"
		fails     = "write-conflict"
	)
	for _, c := range []struct {
		name, steps string
		want        [3]string
	}{
		{"dirty read", "t1 update 1, t2 read 1, t2 commit, t1 abort", [3]string{prevented, prevented, prevented}},
		{"non-repeatable read", "t1 read 1, t2 update 1, t2 commit, t1 read 1, t1 commit", [3]string{happens, prevented, prevented}},
		{"phantom", "t1 scan 3 6, t2 insert 4, t2 commit, t1 scan 3 6, t1 commit", [3]string{happens, prevented, prevented}},
		{"lost update", "t1 read 1, t2 read 1, t1 update 1, t2 update 1, t1 commit, t2 commit", [3]string{happens, fails, fails}},
		{
			"write skew", "t1 read 1, t1 read 2, t2 read 1, t2 read 2, t1 update 1, t2 update 2, t1 commit, t2 commit",
			[3]string{happens, happens, "ssi-pivot"},
		},
	} {
		for i, level := range []txnproto.Level{txnproto.ReadCommitted, txnproto.RepeatableRead, txnproto.Serializable} {
			stands, d := controltest.Play(controltest.Config{
				Protocol: txnproto.MustProtocol("postgres"), Shards: 1, Keys: 7, Present: []txnproto.Key{1, 2, 5},
				Levels: []txnproto.Level{level},
			}, strings.Split("t1 begin, t2 begin, "+c.steps, ", "))
			got := prevented
			if res := d.CheckLevel(history.ReadCommitted); !res.OK {
				t.Errorf("%s at %v: %v", c.name, level, res)
			} else if len(res.Anomalies) > 0 {
				got = happens
			}
			for stand := range strings.SplitSeq(stands[len(stands)-1], ", ") {
				if _, end, _ := strings.Cut(stand, " "); end != "committed" && end != "rolled back" {
					got = end
				}
			}
			if got != c.want[i] {
				t.Errorf("%s at %v: %s, want %s", c.name, level, got, c.want[i])
			}
		}
	}
}

// The level that a transaction asks for is what the checker judges it by.
func TestPromisesOfPostgres(t *testing.T) {
	p := txnproto.MustProtocol("postgres")
	byDefault := map[string]string{"read committed": "read-committed", "repeatable read": "snapshot", "serializable": "serializable"}
	for _, level := range levelNames {
		params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{isolationParam: level})
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(p.PromisedTo(txnproto.DefaultLevel, params))
		for l := txnproto.ReadUncommitted; l < txnproto.NumLevels; l++ {
			got += " " + p.PromisedTo(l, params)
		}
		if want := byDefault[level] + " read-committed read-committed snapshot serializable"; got != want {
			t.Errorf("default %s: %s, want %s", level, got, want)
		}
	}
}
