package cli

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
)

// twoWriters is both a RepCRec test, in which T2 commits, and a textbook schedule, in which T1 does.
const twoWriters = "begin(T1) begin(T2) W(T1,x2,7) W(T2,x2,8) end(T2) end(T1)"

func TestRepCRecOrTextbook(t *testing.T) {
	for _, c := range []struct{ flags, out, note string }{
		{"", "x2: 8 at sites 1-10", "--rules textbook"},
		{"--protocol ssi", "T1 aborts: first committer wins", "--rules textbook"},
		{"--protocol ssi --rules repcrec", "x2: 8 at sites 1-10", ""},
		{"--protocol ssi --rules textbook", "x2=7", ""},
		{"--protocol ssi,si", "x2=7", "--rules repcrec"},
		{"--protocol ssi --retry", "x2=8", "--rules repcrec"},
		{"--classify", "conflict serializable", "--rules repcrec"},
	} {
		out, errs, code := command(sim.Run, "", append([]string{"schedule", twoWriters}, strings.Fields(c.flags)...)...)
		if code != 0 || !strings.Contains(out, c.out) || !strings.Contains(errs, c.note) || c.note == "" && errs != "" {
			t.Errorf("%q: exit %d, want %q and the note %q in\n%s%s", c.flags, code, c.out, c.note, out, errs)
		}
	}
}

func TestRepCRecJSON(t *testing.T) {
	for rules, want := range map[string]string{"auto": "classification repcrec runs", "textbook": "classification runs", "repcrec": "repcrec"} {
		out, errs, _ := command(sim.Run, "", "schedule", twoWriters, "--protocol", "ssi", "--format", "json", "--rules", rules)
		var fields map[string]json.RawMessage
		if err := json.Unmarshal([]byte(out), &fields); err != nil {
			t.Fatal(err, errs)
		}
		if got := strings.Join(slices.Sorted(maps.Keys(fields)), " "); got != want {
			t.Errorf("--rules %s: fields %s, want %s", rules, got, want)
		}
		if rules != "textbook" && !strings.Contains(string(fields["repcrec"]), `"reason": "first-committer-wins"`) {
			t.Errorf("--rules %s: %s", rules, fields["repcrec"])
		}
	}
}

func TestRepCRecReportStatesResetAndKeepsSiteNumbers(t *testing.T) {
	const tests = "// Test 1\nbegin(T1) begin(T2) R(T1,x2) W(T2,x2,5)\n// Test 2\nbegin(T3)\n---\nbegin(T3)"
	out, _, _ := command(sim.Run, "", "schedule", tests+" dump()", "--protocol", "2pl")
	if strings.Count(out, "was reset") != 2 || !strings.Contains(out, "reset before line 4") || strings.Contains(out, "site\n") {
		t.Error(out)
	}
	out, _, _ = command(sim.Run, "", "schedule", "begin(T1) begin(T2) W(T2,x1,5) R(T1,x1)", "--protocol", "2pl")
	if !strings.Contains(out, "at\n") || strings.Contains(out, "site\n") {
		t.Errorf("want a line break before the site:\n%s", out)
	}
}

// The released fields of a step are derived from the trace.
func TestRepCRecStepsInJSON(t *testing.T) {
	const test = "begin(T1) begin(T2) W(T1,x1,5) R(T1,x1) W(T2,x3,6) R(T1,x3) R(T2,x1) end(T2) fail(2) end(T1)"
	out, errs, _ := command(sim.Run, "", "schedule", test, "--protocol", "2pl", "--format", "json")
	var doc struct {
		RepCRec []struct {
			Steps []struct {
				Txn, Event, Reason, Variable, From string
				Value                              int
				Sites                              []int
				Conflicts                          []string
			}
		}
	}
	if err := json.Unmarshal([]byte(out), &doc); err != nil {
		t.Fatal(err, errs)
	}
	var got []string
	for _, s := range doc.RepCRec[0].Steps[2:] {
		got = append(got, strings.Join(strings.Fields(fmt.Sprint(s)), " "))
	}
	want := []string{
		"{T1 written x1 5 [2] []}",
		"{T1 read x1 T1 5 [] []}",
		"{T2 written x3 6 [4] []}",
		"{T1 waiting lock x3 0 [4] [T2]}",
		"{T2 waiting lock x1 0 [2] [T1]}",
		"{T2 aborted deadlock x1 0 [] [T2 T1]}",
		"{T1 read x3 30 [4] []}",
		"{T2 ignored 0 [] []}",
		"{ failed 0 [2] []}",
		"{T1 aborted site-failure 0 [2] []}",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}
