package innodb

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// Each transaction locks a row and then waits for the next one's. Even rows are on the first shard.
func TestVictimIsTheLightestTransaction(t *testing.T) {
	const locked, cycle = "t1 update 1; t2 update 2; t3 update 3; ", "t1 update 2; t2 update 3; t3 update 1; wait 1s"
	for _, c := range []struct {
		shards                   int
		schedule, mariaDB, mySQL string
	}{
		{1, "t1 update 2; t2 update 3", "", ""},
		{1, cycle, "t3", "t3"},
		{1, "t2 update 4; t3 update 5; " + cycle, "t1", "t1"},
		{1, "t1 update 4; t3 update 5; " + cycle, "t2", "t2"},
		// Of two equals, MariaDB takes the first on the cycle, and MySQL the one that began to wait last.
		{1, "t3 update 5; " + cycle, "t1", "t2"},
		{1, "t3 update 5; t2 update 3; t1 update 2; t3 update 1", "t1", "t1"},
		// The central detector weighs a transaction on the shard where it waits, and there t1 has changed nothing.
		{2, "t2 update 5; " + cycle, "t1", "t1"},
	} {
		for mySQL, want := range map[bool]string{false: c.mariaDB, true: c.mySQL} {
			p := &txnproto.Protocol{Name: "innodb-locks", New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
				return New(h, Config{MySQL: mySQL, Gaps: func(*txnproto.Txn) bool { return false }})
			}}
			cfg := controltest.Config{Protocol: p, Shards: c.shards, Keys: 6, Present: []txnproto.Key{1, 2, 3, 4, 5}}
			states, _ := controltest.Play(cfg, strings.Split(locked+c.schedule, ";"))
			got := ""
			for state := range strings.SplitSeq(states[len(states)-1], ", ") {
				if name, aborted := strings.CutSuffix(state, " deadlock"); aborted {
					got += name
				}
			}
			if got != want {
				t.Errorf("%s, MySQL %v: the victim is %q, want %q", c.schedule, mySQL, got, want)
			}
		}
	}
}
