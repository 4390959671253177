package reports

import (
	"strings"
	"testing"

	"interleave/txnproto"
)

// What a protocol counts for itself is in the table, in order of name, and
// protocols that count nothing have no line there.
func TestCountersAreShown(t *testing.T) {
	plain := play(testSpec("x", "uniform", ""), 2, txnproto.TSOrder)
	var b strings.Builder
	if err := WriteTable(&b, []*Result{plain}, Width); err != nil || strings.Contains(b.String(), "counters") {
		t.Errorf("nothing is counted, yet: %v, %s", err, &b)
	}
	counted := play(testSpec("y", "uniform", ""), 2, txnproto.TSOrder)
	counted.ProtocolExtra = map[string]uint64{"skipped-writes": 1234, "old-versions": 5}
	b.Reset()
	if err := WriteTable(&b, []*Result{plain, counted}, Width); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(b.String(), "old versions 5, skipped writes 1,234") {
		t.Errorf("the counters are not there:\n%s", b.String())
	}
}
