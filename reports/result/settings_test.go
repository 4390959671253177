package result

import "testing"

func TestBaselineIgnoresSettingsThatNeedFaults(t *testing.T) {
	faultFree := &Result{Spec: []byte(`{"fault":"none"}`), Verdict: VerdictOK, Throughput: 100}
	faulted := &Result{
		Spec:    []byte(`{"fault":"crash:service=oracle@1s","rpc-timeout":"50ms","service-failover":false}`),
		Verdict: VerdictOK, Throughput: 75, Availability: &Availability{Faults: []Fault{{}}},
	}
	if lost := WithLosses([]*Result{faultFree, faulted})[1].Availability.ThroughputLost; lost == nil || *lost != 0.25 {
		t.Errorf("the lost throughput is %v, want 0.25", lost)
	}
}

func TestSharedParameterNameHasOneValue(t *testing.T) {
	for range 50 { // Each result iterates over new maps, in another order.
		r := Result{Spec: []byte(`{"param":{"batch":"1"},"workload-param":{"batch":"2"}}`)}
		if got := r.Setting("batch"); got != "2" {
			t.Fatalf("got %q, want the workload's value 2", got)
		}
	}
}

func TestSettingsFollowAChangedCopy(t *testing.T) {
	r := Result{Spec: []byte(`{"clients":8}`), Command: "simulate run --clients 8"}
	first := r.Settings()
	otherSpec, otherCommand := r, r
	otherSpec.Spec, otherCommand.Command = []byte(`{"clients":9}`), "simulate run"
	if otherSpec.Settings().Clients != 9 || otherCommand.Settings().WasGiven("clients") {
		t.Error("a copy has the settings of the original")
	}
	if r.Settings() != first {
		t.Error("the original was decoded again")
	}
}
