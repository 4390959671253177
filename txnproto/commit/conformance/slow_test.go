//go:build slow

package conformance

import (
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

func TestBuiltIn(t *testing.T) {
	for _, name := range []string{"two-phase", "coordinator-log", "parallel"} {
		t.Run(name, func(t *testing.T) { Run(t, name, Options{}) })
	}
}

func TestBuiltInSystemsAndExecutors(t *testing.T) {
	for _, p := range txnproto.AllProtocols() {
		switch {
		case strings.HasPrefix(p.Name, "broken-"):
		case p.New == nil, p.Leaderless: // its nodes cannot restart
		case p.System != nil:
			t.Run(p.Name, func(t *testing.T) { RunSystem(t, p.Name, Options{}) })
		case p.Sequenced:
			t.Run(p.Name, func(t *testing.T) { RunExecutor(t, p.Name, Options{}) })
		}
	}
	t.Run("cockroach with intents", func(t *testing.T) { RunSystem(t, "cockroach", Options{Settings: "param=one-phase=false"}) })
}

func TestBrokenProtocolsFail(t *testing.T) {
	for name, want := range map[string]string{
		"forgetful": "leak: s1 still keeps the Commit record",
		"hasty":     "crash of a coordinator's leader",
		"amnesiac":  "crash of a coordinator's leader",
		"credulous": "Prepare of a branch that is not Active",
	} {
		t.Run(name, func(t *testing.T) {
			mustFail(t, commitSuite(name, Options{}), want, " in step ", "simulate run ", "--commit "+name, "--fault ")
		})
	}
}

// unreplayed does not send its unsettled batches to a new leader.
type unreplayed struct{ commit.Executor }

func (unreplayed) Undone(txnproto.ShardID) []txnproto.Batch { return nil }

func init() {
	registerExecutor("broken-unreplayed", func(env commit.ExecutorEnv) commit.Executor { return unreplayed{commit.NewExecutor("", env)} })
}

func TestStalledExecutorFails(t *testing.T) {
	mustFail(t, protocolSuite("broken-unreplayed", "logic=node", Options{}), "crash of a coordinator's leader", "unrecovered")
}
