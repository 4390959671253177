package reports

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/layout"
	"interleave/txnproto"
)

// TestStandard: the counted class makes the rate, its rollbacks included, and who is slower than the limit is named.
func TestStandard(t *testing.T) {
	r := &Result{
		Spec: json.RawMessage(`{"protocol":"2pl"}`), Verdict: VerdictOK, WindowNS: int64(30 * time.Second), Committed: 901,
		Classes: []Class{
			{Name: "order", Committed: 594, RolledBack: 6, GivenUp: 3, Latency: Latency{P90NS: int64(time.Second)}},
			{Name: "report", Committed: 301, Latency: Latency{P90NS: int64(6 * time.Second)}},
		},
	}
	r.SetStandard(txnproto.Standard{Counted: 0, Counts: "orders", Limits: []time.Duration{time.Second, 5 * time.Second}})
	if s := r.Standard; s.PerMinute != 1200 || !s.Responses[0].OK || s.Responses[1].OK {
		t.Errorf("%+v, want 1200 a minute, and the reports late", s)
	}
	var answer, table strings.Builder
	if err := WriteAnswer(&answer, []*Result{r}, Width); err != nil {
		t.Fatal(err)
	}
	if err := WriteTable(&table, []*Result{r}, Width); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Orders per minute: 2pl 1,200. Over the p90 latency limit: 2pl (report)."} {
		if !strings.Contains(strings.ReplaceAll(answer.String(), layout.NoBreak, " "), want) {
			t.Errorf("no %q in\n%s", want, &answer)
		}
	}
	if want := "6.00 s (over)"; !strings.Contains(strings.ReplaceAll(table.String(), layout.NoBreak, " "), want) {
		t.Errorf("no %q in\n%s", want, &table)
	}
}
