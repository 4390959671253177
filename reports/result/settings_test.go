package result

import "testing"

func TestSharedParameterNameHasOneValue(t *testing.T) {
	for range 50 { // Each result iterates over new maps, in another order.
		r := Result{Spec: []byte(`{"param":{"batch":"1"},"workload-param":{"batch":"2"}}`)}
		if got := r.Setting("batch"); got != "2" {
			t.Fatalf("got %q, want the workload's value 2", got)
		}
	}
}
