package external

import (
	"strings"
	"testing"

	"interleave/txnproto/conformance/suite"
	"interleave/txnproto/engine/calltrace"
)

func (s scripted) explain(schedule string) (string, *calltrace.Replay) {
	s.t.Helper()
	r, err := suite.Trace(s.protocol(), schedule)
	if err != nil {
		s.t.Fatal(err)
	}
	var lines []string
	for _, step := range r.Steps {
		lines = append(lines, calltrace.Explain(step.Trace, false)...)
	}
	return strings.Join(lines, "\n"), r
}

func TestTrace(t *testing.T) {
	const declarations = "timestamps per-attempt; reads locked; method trace"
	for _, c := range []struct {
		name, schedule string
		rules          []string
		want           string
	}{
		{
			name: "a call has its lines", schedule: "cluster(1): w1(k1)", rules: []string{"access 1 => print a\x1b[2Jb; state n = 1; at 7 my file; granted"},
			want: "access(T1, update k1) → granted, at my file:7\n  prints: a\\x1b[2Jb\n  n = 1\nfinish(T1, committed)",
		},
		{
			name: "a failure keeps its prints", schedule: "cluster(1): w1(k1)", rules: []string{"access 1 => print last words; error boom; EXIT"},
			want: "access(T1, update k1) → fails\n  prints: last words",
		},
		{
			name: "prints are limited", schedule: "cluster(1): w1(k1)", rules: []string{"access 1 => " + strings.Repeat("print x;", 99) + "granted"},
			want: "granted" + strings.Repeat("\n  prints: x", maxTraceLines) + "\n  prints: …\nfinish",
		},
		{
			name: "a repeated request is blamed, and not its wait", schedule: "cluster(1): r1(k1) w2(k1) r3(k2) c3 c2 w1(k1) c1",
			rules: []string{"access 2 => wait 1", "finish 3 => wake 2; ok"},
			want:  "waits for T1\naccess(T3, read k2) → granted\nfinish(T3, committed); wakes T2\naccess(T2, update k1) again → granted\n^^ wrong: T1 has read key 1",
		},
		{
			name: "a kill is an effect", schedule: "cluster(1): b1 w2(k1) w1(k1)", rules: []string{"access 1 => kill 2 wounded", "1 => wait 2"},
			want: "access(T1, update k1) → waits for T2; kills T2\nfinish(T2, aborted)\naccess(T1, update k1) again → granted",
		},
	} {
		if got, _ := load(t, declarations, c.rules...).explain(c.schedule); !strings.Contains(got, c.want) {
			t.Errorf("%s: got\n%s\nwant\n%s", c.name, got, c.want)
		}
	}
}

// A program for an earlier release does not know the request.
func TestTraceNeedsItsDeclaration(t *testing.T) {
	s := load(t, "timestamps per-attempt")
	if got, r := s.explain("cluster(1): r1(k1)"); !strings.Contains(got, "access(T1, read k1) → granted") || r.Failure != "" || strings.Contains(s.log(), "trace") {
		t.Errorf("got %s%s, after the requests\n%s", got, r.Failure, s.log())
	}
}
