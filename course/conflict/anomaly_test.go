package conflict

import (
	"strings"
	"testing"

	"interleave/txnproto/history"
)

func TestOfAnomaly(t *testing.T) {
	rw, ww, wr := history.RW, history.WW, history.WR
	for _, c := range []struct {
		protocol string
		cycle    []history.Edge
		want     string
		prevents bool
	}{
		{"rc", []history.Edge{{Kind: rw, Key: 7}, {Kind: ww, Key: 7}}, "r1(x) w2(x) w1(x) c2 c1", false},
		{"rc", []history.Edge{{Kind: rw, Key: 7}, {Kind: wr, Key: 9}}, "r1(x) w2(x) w2(y) c2 r1(y) c1", false},
		{"si", []history.Edge{{Kind: rw, Key: 1}, {Kind: rw, Key: 2}, {Kind: rw, Key: 3}}, "r1(x) r2(y) r3(z) w2(x) w3(y) w1(z) c1 c2 c3", false},
		{"2pl", []history.Edge{{Kind: ww, Key: 1}, {Kind: ww, Key: 2}}, "w1(x) w2(x) w2(y) w1(y) c1 c2", true},
	} {
		r, err := OfAnomaly(c.protocol, nil, &history.Result{OK: true, Anomalies: []history.Anomaly{{Kind: history.GSingle, Cycle: c.cycle}}})
		if err != nil || r.Schedule != c.want || strings.Contains(r.Story, "the protocol prevents this") != c.prevents {
			t.Errorf("%s: got %+v and %v, want %s", c.protocol, r, err, c.want)
		}
	}
	h := &history.Result{OK: true, Anomalies: []history.Anomaly{{Kind: history.G1a, Because: "T9 read a write of the aborted T8"}}}
	if _, err := OfAnomaly("rc", nil, h); err == nil || !strings.Contains(err.Error(), "the aborted T8") {
		t.Errorf("got %v, want the explanation of an anomaly without a cycle", err)
	}
}
