package stepwise

import (
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

func TestInitialTimestamps(t *testing.T) {
	const late = "RTM(v)=14 WTM(v)=6 r3(v) w12(v) w20(v)"
	const obsolete = "x=1 RTS(x)=2 WTS(x)=9 w5(x=7) c5 r10(x)"
	for _, c := range []struct {
		protocols, text string
		retry           bool
		aborts, says    string
	}{
		{"to to-thomas to-strict", late, false, "T3 aborted (ts-order), T12 aborted (ts-order)", "TS(T12)=12 < RTS(v)=14"},
		{"mvto", late, false, "T3 aborted (ts-order), T12 aborted (ts-order)", "TS(T12)=12 < RTS(v@6)=14"},
		{"to to-thomas to-strict mvto", "RTS(x)=WTS(x)=6 r6(x) w6(x)", false, "no aborts", "w6(x) c6"},
		{"to mvto", "RTS(x)=50 w2(x)", true, "T2 aborted (ts-order)", "attempt 2, timestamp 51"},
		{"to to-strict", obsolete, false, "T5 aborted (ts-order)", "TS(T5)=5 < WTS(x)=9"},
		{"mvto", obsolete, false, "T5 aborted (ts-order)", "TS(T5)=5 < WTS(x@9)=9"},
		{"to-thomas", obsolete, false, "no aborts", "obsolete write of x ignored"},
		{"to-thomas", obsolete, false, "no aborts", "final values x=1"},
		{"2pl", late, false, "no aborts", "items have no effect under 2pl"},
	} {
		s, err := schedule.Parse(c.text)
		if err != nil {
			t.Fatal(err)
		}
		for _, protocol := range strings.Fields(c.protocols) {
			r, err := Run(protocol, nil, s, Options{Retry: c.retry})
			if err != nil {
				t.Fatal(err)
			}
			if report := strings.Join(strings.Fields(r.Report()), " "); r.AbortsText() != c.aborts || !r.Kept || !strings.Contains(report, c.says) {
				t.Errorf("%s under %s: want %s and %q:\n%s", c.text, protocol, c.aborts, c.says, r.Report())
			}
		}
	}
}
