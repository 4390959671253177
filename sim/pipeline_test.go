package sim_test

import (
	"strings"
	"testing"
)

// Under snapshot isolation and timestamp ordering, only the shards that a transaction has written are prepared. Each
// of those shards acknowledges the decision, so prepares and acknowledgements must be equal in number. The shards
// are at different distances, so the replies to pipelined operations arrive out of order.
func TestPipelinePreparesOnlyWriters(t *testing.T) {
	for _, protocol := range []string{"si", "to"} {
		r := runWith(t, "protocol="+protocol, "pipeline=true", "distribution=uniform", "update=0.2", "read=0.8", "ops=4",
			"network=five-regions", "machines=5", "clients=1", "per-client=150", "warmup=0s")
		mustBeOK(t, r)
		// The last transaction's two acknowledgements may still be in flight.
		if prepares, acks := messages(r, "prepare"), messages(r, "ack"); acks == 0 || prepares > acks+2 {
			t.Errorf("%s: %d prepares for %d written participants", protocol, prepares, acks)
		}
	}
}

func TestPipelineWithoutEffectIsNoted(t *testing.T) {
	for _, c := range []struct{ settings, why string }{
		{"protocol=2pl", ""},
		{"protocol=2pl shards=1", ""},
		{"protocol=calvin logic=client", ""},
		{"protocol=2pl workload=smallbank", ""},
		{"protocol=2pl sql=tpcb-like network=three-zones", "SQL statements"},
		{"protocol=2pl workload-param=op-think=1us", "a think time between them"},
		{"protocol=2pl workload=bank workload-param=op-think=1us", "a think time between them"},
		{"protocol=2pl ops=1", "two independent"},
		{"protocol=2pl-basic", "beyond reordering operations"},
		{"protocol=2pl-ordered", "beyond reordering operations"},
		{"protocol=calvin", "whole transactions"},
		{"protocol=rc timestamps=oracle", "oracle"},
	} {
		r := runWith(t, append(strings.Fields(c.settings), "pipeline=true", "clients=2", "requests=20", "warmup=0s")...)
		_, note, _ := strings.Cut(strings.Join(r.Notes, "\n"), "--pipeline has no effect ")
		if (note == "") != (c.why == "") || !strings.Contains(note, c.why) {
			t.Errorf("%s: notes %q, want a reason with %q", c.settings, r.Notes, c.why)
		}
	}
}
