package cli

import (
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

func TestEveryParameterAsAFlagOrKeyGetsAHint(t *testing.T) {
	run, cases := newRunCommand(&environment{}), 0
	check := func(setting, owner string, params []txnproto.Param) {
		for _, p := range params {
			for _, name := range []string{p.Name, owner + "." + p.Name} {
				cases++
				// The odd step alternates between the two forms of a name.
				if !suite.Samples(t, 45, cases-1) || run.Flags().Lookup(name) != nil || spec.New().AtDefault(name) {
					continue // The latter two are also flags or keys.
				}
				if got := unknownFlagError(run, commandLine{command: "run"}, flagArg{name: name}).Error(); !strings.Contains(got, "--"+setting+" ") || !strings.Contains(got, p.Name+"=VALUE") {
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

func TestEveryErrorOfACommandAppears(t *testing.T) {
	_, errs, code := command(panics, "", words(t, "run --skew 0.9 --workload tpc --workload-param warehouses=2 --clients many -x --format yaml --metric tail")...)
	for _, want := range []string{"flag --skew is", `workload: "tpc" is`, `clients: "many" is`, "flag -x is", `format: "yaml" is`, `metric: "tail" is`} {
		if strings.Count(errs, "simulate: "+want) != 1 {
			t.Errorf("%q is not reported once", want)
		}
	}
	// The parameter would be valid if the workload were.
	if code != exitBadInput || strings.Count("\n"+errs, "\nsimulate: ") != 6 || t.Failed() {
		t.Errorf("exit %d:\n%s", code, errs)
	}
	_, errs, _ = command(panics, "", "run", "--clients", "0", "--shards", "0")
	if strings.Count(errs, "simulate: clients:") != 1 || strings.Count(errs, "simulate: shards:") != 1 {
		t.Errorf("two bad values give:\n%s", errs)
	}
}

func TestVariantsKeepTheirMeaning(t *testing.T) {
	for line, want := range map[string]string{
		"run --workload ycsb-a":                "want ycsb, with --mix a",
		"run --workload YCSB_E":                "want ycsb, with --mix e",
		"run --protocol postgres-serializable": "want postgres, with --param default_transaction_isolation=serializable",
	} {
		wantOutput(t, line, exitBadInput, want)
	}
}
