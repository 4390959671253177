package sim

import (
	"strings"
	"testing"

	"interleave/sim/spec"
)

func TestRetryBufferNeedsStatelessClients(t *testing.T) {
	for settings, want := range map[string]int{ // order: the cases are independent
		"protocol=2pl": 4, "protocol=postgres": 4, "protocol=cockroach": 0, "protocol=etcd": 0, "protocol=postgres workload=sql logic=client": 0,
	} {
		s := spec.New()
		for setting := range strings.FieldsSeq(settings) {
			name, value, _ := strings.Cut(setting, "=")
			if err := s.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		runs[0].RetryBuffer = 4
		if got := bufferedRetries(&runs[0]); got != want {
			t.Errorf("%s: the buffer holds %d requests, want %d", settings, got, want)
		}
	}
}
