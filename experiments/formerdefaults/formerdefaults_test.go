package formerdefaults

import (
	"testing"

	"interleave/reports"
	_ "interleave/txnproto/protocols"
)

func TestChangedDefaultsArePairedAndNamed(t *testing.T) {
	const (
		cockroach = `"protocol":"cockroach","replication":"none","param":{"cockroach.pipelining":`
		oracle    = `"protocol":"si","timestamps":"oracle","fault":"crash:service=oracle@1s"`
		unrelated = `"protocol":"2pl","fault":"crash:n1@1s"`
	)
	results := func(version string, settings ...string) (all []*reports.Result) {
		for _, s := range settings {
			all = append(all, &reports.Result{Spec: []byte("{" + s + `,"seed":1}`), Version: version, Digest: "same", Verdict: reports.VerdictOK})
		}
		return all
	}
	for _, c := range []struct {
		old, new []string
		want     string
	}{
		{
			[]string{cockroach + `"true"}`, cockroach + `"false"}`},
			[]string{cockroach + `"true","cockroach.one-phase":"false"}`, cockroach + `"false","cockroach.one-phase":"false"}`},
			"",
		},
		{[]string{cockroach + `"true"}`, cockroach + `"false"}`}, []string{cockroach + `"true"}`, cockroach + `"false"}`}, "cockroach.one-phase false → true"},
		{[]string{unrelated, oracle}, []string{unrelated, oracle + `,"service-failover":false`}, ""},
		{[]string{unrelated, oracle}, []string{unrelated, oracle}, "service-failover false → true (si)"},
	} {
		old, new := Explicit(results("0.4.0", c.old...), results("0.5.0", c.new...))
		changes, err := reports.Compare(old, new, 0.05)
		if err != nil {
			t.Fatal(err)
		}
		if changes.Same != len(old) || changes.ChangedSettings() != c.want {
			t.Errorf("%s: want all paired, and the changes %q:\n%s", c.new, c.want, changes.Text(80))
		}
	}
}

func TestPinnedCommandsSelectTheFormerDefaults(t *testing.T) {
	const command = "simulate run --protocol innodb"
	stored := &reports.Result{Spec: []byte(`{"protocol":"innodb","seed":1}`), Version: "0.12.0", Command: command}
	pinned := Pinned([]*reports.Result{stored})[0]
	if pinned.Command != command+" --defaults 0.12.0" || pinned.Settings().WasGiven("defaults") || stored.Command != command {
		t.Errorf("got %q with %v, and the original has %q", pinned.Command, pinned.Settings().Given, stored.Command)
	}
}
