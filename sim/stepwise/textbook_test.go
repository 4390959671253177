package stepwise

import (
	"encoding/json"
	"strings"
	"testing"

	"interleave/txnproto/schedule"
)

// The expected outcomes follow from the rules in Bernstein, Hadzilacos and Goodman, section 4.2.
func TestTextbookTrace(t *testing.T) {
	const obsolete = "TS(T1)=4 TS(T2)=7 r1(p) w2(p) w1(p) w1(q) r2(q)"
	for _, c := range []struct{ protocol, text, outcomes, final, summary string }{
		{"to", obsolete, "accepted,accepted,rejected,not run,accepted", "RTS(p)=4 WTS(p)=7, RTS(q)=7 WTS(q)=0", "rolls back T1 at w1(p)"},
		{"to-thomas", obsolete, "accepted,accepted,ignored,accepted,accepted", "RTS(p)=4 WTS(p)=7, RTS(q)=7 WTS(q)=4", "ignores w1(p)"},
		{"to", "w1(p) w2(p) r1(p) c1 c2", "accepted,accepted,rejected,not run,accepted", "RTS(p)=0 WTS(p)=2", "rolls back T1 at r1(p)"},
		{"to", "w1(p) r2(p)", "accepted,accepted", "RTS(p)=2 WTS(p)=1", "accepts every operation"},
		{"to-strict", "b1 w2(p) a2 r1(p)", "accepted,accepted,accepted,rejected", "RTS(p)=0 WTS(p)=2", "rolls back T1 at r1(p)"},
		{"mvto", "w1(p) r2(p) w1(p) c1 c2", "accepted,accepted,rejected,not run,not run", "RTS(p)=0 WTS(p)=0", "rolls back T1 at w1(p), rolls back T2 with T1"},
		// These agree with the textbook.
		{protocol: "to", text: "r1(p) r2(p) w1(p) w2(p)"},
		{protocol: "to-strict", text: obsolete},
		{protocol: "mvto", text: "r1(p) w2(p) r1(p) w1(p)"},
	} {
		s, err := schedule.Parse(c.text)
		if err != nil {
			t.Fatal(err)
		}
		for _, retry := range []bool{false, true} {
			r, err := Run(c.protocol, nil, s, Options{Retry: retry})
			if err != nil {
				t.Fatal(err)
			}
			if (r.Textbook == nil) != (c.outcomes == "") {
				t.Fatalf("%v, retry %v:\n%s", c, retry, r.Report())
			}
			if r.Textbook == nil {
				continue
			}
			var outcomes []string
			for _, step := range r.Textbook.Steps {
				outcomes = append(outcomes, string(step.Outcome))
			}
			textbookPart, _, _ := strings.Cut(r.Report(), "The simulator differs")
			lastItem := c.final[strings.LastIndex(c.final, "RTS"):]
			if c.protocol == "mvto" {
				lastItem = "p@0 (WTS=0 RTS=0)"
			}
			if strings.Join(outcomes, ",") != c.outcomes || r.Textbook.FinalText() != c.final || !strings.HasSuffix(textbookPart, lastItem+"\n\n") {
				t.Errorf("%v, retry %v:\n%s", c, retry, r.Report())
			}
			if table := Table([]*Result{r}); !strings.Contains(table, "rules under "+c.protocol) || r.book.Summary() != c.summary {
				t.Errorf("%v:\n%s", c, table)
			}
			if data, err := json.Marshal(r); err != nil || !strings.Contains(string(data), `"final_timestamps":[{"item":"p","rts":`) {
				t.Errorf("%v: %s, %v", c, data, err)
			}
		}
	}
}
