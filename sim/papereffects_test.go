package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/result"
)

// inMemory executes a run on one many-core server without a network or a log, like the testbeds of the Polaris and
// Bamboo papers.
func inMemory(t *testing.T, settings string) *reports.Result {
	t.Helper()
	const server = "shards=1 machines=1 replication=none network=0s fsync=0s disk-bandwidth=0 cpus=0 cpu-op=4us cpu-commit=1us "
	r := runOne(t, specOf(t, strings.Fields(server+settings)...)[0])
	mustBeOK(t, r)
	return r
}

// Bamboo must be much faster than wound-wait if transactions access the hot row first, and about as fast if they
// access it last. The Bamboo paper reports this effect: the earlier the access, the greater the gain.
func TestBambooGainsWithAnEarlyHotRow(t *testing.T) {
	gain := func(position string) float64 {
		settings := "workload=hot-row clients=8 retry=immediate warmup=1ms duration=6ms workload-param=position=" + position
		return inMemory(t, settings+" protocol=bamboo").Throughput / inMemory(t, settings+" protocol=2pl-woundwait").Throughput
	}
	if first, last := gain("0"), gain("1"); first < 4 || last < 0.9 || last > 1.3 {
		t.Errorf("bamboo has %.2f times the throughput of wound-wait with the hot row first and %.2f with it last, want over 4 and about 1", first, last)
	}
}

// Under bamboo, a transaction can read an uncommitted version that its writer later rolls back. That must cause a
// cascading abort, and must not fail the data check of reads.
func TestBambooRollsBackExposedWrites(t *testing.T) {
	r := inMemory(t, "protocol=bamboo distribution=uniform keys=6 ops=2 clients=4 workload-param=undo=0.5 warmup=0s requests=200")
	if r.Aborts["cascade"] == 0 {
		t.Errorf("aborts %v, want cascades", r.Aborts)
	}
}

// The protocol named "none" has no concurrency control, so it violates the bank workload's invariant on the total
// balance. The violation must not fail the run. Reports must show "none" as an upper bound, and must not use it as the
// reference for other protocols.
func TestNoneIsAnUpperBound(t *testing.T) {
	const bank = "workload=bank distribution=uniform keys=40 clients=8 retry=immediate warmup=1ms requests=2000 protocol="
	none, si := inMemory(t, bank+"none"), inMemory(t, bank+"si")
	for _, name := range []string{"lost-update", result.BrokenInvariant} {
		if !slices.ContainsFunc(none.Isolation.Anomalies, func(a result.Anomaly) bool { return a.Name == name }) {
			t.Errorf("%s is not among the anomalies %v", name, none.Isolation.Anomalies)
		}
	}
	var b strings.Builder
	if err := reports.WriteAnswer(&b, []*reports.Result{none, si}, 80); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if strings.HasPrefix(line, "si ") != strings.Contains(line, "1.00×") {
			t.Errorf("want si alone as the reference: %s", line)
		}
	}
	if text := b.String(); none.Throughput <= si.Throughput || !strings.Contains(text, "none (upper bound)") || !strings.Contains(text, result.BrokenInvariant) {
		t.Errorf("want none as an upper bound with its anomalies:\n%s", text)
	}
}
