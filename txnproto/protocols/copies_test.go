package protocols_test

import (
	"fmt"
	"testing"

	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// registerCopy registers a copy of a built-in protocol after change has edited it, and returns the copy.
func registerCopy(original string, change func(*txnproto.Protocol)) *txnproto.Protocol {
	p := *txnproto.BuiltinProtocol(original)
	p.Name = fmt.Sprint("copy-", len(txnproto.AllProtocols()))
	change(&p)
	txnproto.Register(&p)
	return &p
}

func unchanged(*txnproto.Protocol) {}

var builtin = txnproto.AllProtocols()

func digestOf(t *testing.T, protocol string, settings []string) string {
	t.Helper()
	s := spec.New()
	settings = append([]string{"protocol", protocol, "replication", "quorum", "clients", "6", "requests", "40", "warmup", "0s"}, settings...)
	for i := 0; i < len(settings); i += 2 {
		if err := s.Set(settings[i], settings[i+1]); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatalf("%v: %v", settings, err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil || r.Committed == 0 {
		t.Fatalf("%v: %v, or no commit", settings, err)
	}
	return r.Digest
}

func TestCopyRunsAsItsOriginal(t *testing.T) {
	ycsb := []string{"distribution", "zipfian", "keys", "300", "ops", "4", "latch", "20us"}
	regions := append([]string{"network", "three-zones", "full-replication", "async"}, ycsb...)
	sql := []string{"workload", "sql", "sql", "../../examples/transfer.sql", "schema", "../../examples/bank.sql"}
	cases := map[string][][]string{"calvin": {ycsb, regions}, "slog": {regions}, "detock": {regions}, "postgres": {sql}, "innodb": {sql}, "sqlite": {sql}}
	for _, p := range builtin {
		all, special := cases[p.Name]
		if !special {
			all = [][]string{ycsb}
		}
		name := registerCopy(p.Name, unchanged).Name
		for _, settings := range all {
			if got, want := digestOf(t, name, settings), digestOf(t, p.Name, settings); got != want {
				t.Errorf("%s with %v: the copy has the digest %s, want %s", p.Name, settings, got, want)
			}
		}
	}
}

func TestChangingACopyLeavesTheOriginal(t *testing.T) {
	registerCopy("calvin", func(p *txnproto.Protocol) {
		p.Defaults["logic"], p.Stages[0].Name = "client", "changed"
	})
	registerCopy("sqlite", func(p *txnproto.Protocol) { p.Latches.Release = false })
	if p := txnproto.MustProtocol("calvin"); p.Defaults["logic"] != "node" || p.Stages[0].Name == "changed" {
		t.Errorf("calvin has the defaults %v and the stages %v", p.Defaults, p.Stages)
	}
	if !txnproto.MustProtocol("sqlite").Latches.Release {
		t.Error("sqlite has lost a latch")
	}
}

func TestInheritedReplicaMustNotHideAChange(t *testing.T) {
	calvin := txnproto.BuiltinProtocol("calvin")
	ownController := func(p *txnproto.Protocol) {
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller { return calvin.New(h, params) }
	}
	for name, c := range map[string]struct {
		change func(*txnproto.Protocol)
		want   bool
	}{
		"unchanged":  {unchanged, true},
		"controller": {ownController, false},
		"executor": {func(p *txnproto.Protocol) {
			commit.RegisterExecutor(p.Name, func(env commit.ExecutorEnv) commit.Executor { return commit.NewExecutor("", env) })
		}, false},
		"controller and replica": {func(p *txnproto.Protocol) {
			ownController(p)
			p.NewReplica = func(h txnproto.Host, params txnproto.Params) txnproto.Controller { return calvin.NewReplica(h, params) }
		}, true},
	} {
		if got := commit.HasReplica(registerCopy("calvin", c.change)); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
