package cli

import (
	"strings"
	"testing"

	"interleave/internal/base/names"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

func TestEveryParameterAsAFlagOrKeyGetsAHint(t *testing.T) {
	run := newRunCommand(&environment{})
	check := func(setting, owner string, params []txnproto.Param) {
		for _, p := range params {
			for _, name := range []string{p.Name, owner + "." + p.Name} {
				if run.Flags().Lookup(name) != nil || spec.New().AtDefault(name) {
					continue // It is also a flag or a key.
				}
				if got := unknownFlagError(run, name).Error(); !strings.Contains(got, "--"+setting+" ") || !strings.Contains(got, p.Name+"=VALUE") {
					t.Errorf("--%s: %s", name, got)
				}
				if err := spec.New().Load("s.yaml", []byte(name+": 1")); err == nil || !strings.Contains(err.Error(), p.Name+`" under "`+setting) {
					t.Errorf("%s: %v", name, err)
				}
			}
		}
	}
	for _, w := range workloads.Workloads() {
		check("workload-param", w.Name, w.Params)
	}
	for _, p := range txnproto.AllProtocols() {
		check("param", p.Name, p.Params)
	}
}

func TestHintsForFlagsAreValid(t *testing.T) {
	known := []string{"theta", "keys", "clients", "protocol", "workload", "requests", "seed", "duration", "shards", "nodes", "network", "metric", "read", "format"}
	run := newRunCommand(&environment{})
	for _, word := range strings.Fields("skew contention threads csv algorithm benchmark rows txns runs time partitions servers latency read-ratio") {
		hints := names.Hints(word, known)
		for _, h := range hints {
			if line := splitCommandLine(run, strings.Fields("--"+h.Name+" "+h.Example)).as("run"); !line.valid() {
				t.Errorf("--%s: %s is not valid", word, line.args())
			}
		}
		if len(hints) == 0 {
			t.Errorf("--%s has no hint", word)
		}
	}
}
