package result

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/reports/analysis/outcome"
)

func decode(t *testing.T, text string) *Result {
	t.Helper()
	r := &Result{}
	if err := json.Unmarshal([]byte(text), r); err != nil {
		t.Fatal(err)
	}
	return r
}

func encode(t *testing.T, r *Result) string {
	t.Helper()
	text, err := json.MarshalIndent(r, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestOnlyEarlierResultsAreConverted(t *testing.T) {
	const (
		old = `"command":"simulate run --machines 4 --seed 2","resources":{"stations":[{"name":"n1 disk"},{"name":"oracle","utilisation":0.5}]}}`
		now = `"command":"simulate run --nodes 4 --seed 2","resources":{"stations":[{"name":"n1 disk","kind":"log-disk"},
			{"name":"oracle","kind":"oracle","utilisation":0.5,"service":true}]}}`
	)
	for _, c := range []struct{ stored, version, want string }{
		{"", "0.1.0", now},
		{"0.4.2", "0.4.2", now},
		{"0.5.0", "0.5.0", old},
		{"0.10.0", "0.10.0", old},
		{"1.0.0", "1.0.0", old},
		{"devel", "devel", old},
	} {
		want := decode(t, `{"version":"1.0.0",`+c.want)
		want.Version = c.version
		once := decode(t, `{"version":"`+c.stored+`",`+old)
		for _, got := range []*Result{once, decode(t, encode(t, once))} {
			if diff := cmp.Diff(encode(t, want), encode(t, got)); diff != "" {
				t.Errorf("version %q: (-want +got)\n%s", c.stored, diff)
			}
		}
	}
}

func TestEarlierShortRunHasNoStarvedShare(t *testing.T) {
	const starvation = `"unfinished":1,"starvation":{"threshold":{"after_ns":90}}`
	r := decode(t, `{"version":"0.6.0","window_ns":30,"oldest_unfinished_ns":30,`+starvation+`,"classes":[{"name":"a",`+starvation+`}]}`)
	if share, defined := r.Measure("all", "starved"); defined {
		t.Errorf("the starved share is %v, want it undefined", share)
	}
}

func TestAllLateRequestsOfEarlierResultsAreStarved(t *testing.T) {
	r := decode(t, `{"version":"0.8.0","committed":8,"starved":0.25,"starved_count":2,"starvation":{},
		"classes":[{"name":"a","committed":7,"unfinished":1,"starved":2,"starvation":{"unfinished":1}}]}`)
	late, unfinished := r.Classes[0].LateRequests()
	if share, _ := r.Measure("all", "late"); r.StarvationRule() != RuleLate || share != 0.25 || late != 2 || unfinished != 1 {
		t.Errorf("the rule %q gives the late share %v, and %d late requests with %d unfinished", r.StarvationRule(), share, late, unfinished)
	}
}

func TestEarlierResultsGetAVerdictOnRecovery(t *testing.T) {
	loss := func(cause string) Availability {
		return Availability{Baseline: 500, LastingLoss: &LastingLoss{Cause: cause}}
	}
	for _, c := range []struct {
		stored  Availability
		verdict Recovery
		reason  LossReason
	}{
		{Availability{}, NoBaseline, ""},
		{Availability{Baseline: 500, RecoveryNS: new(int64)}, Recovered, ""},
		{loss("the system collapsed: 600 requests are in progress"), Collapsed, ""},
		{loss("the system thrashes while the fault lasts: 600 requests are in progress"), Overloaded, LastingFault},
		{loss("leaders did not move back: n2 leads 2 shards instead of 1"), StillDegraded, DisplacedLeaders},
		{Availability{Backlog: &Backlog{Verdict: Overloaded}}, Overloaded, ExcessLoad},
		{Availability{Backlog: &Backlog{Verdict: Collapsed, Spontaneous: true}}, Collapsed, Chance},
	} {
		c.stored.Faults = []Fault{{FromNS: 1e9, ToNS: 2e9}}
		r := decode(t, encode(t, &Result{Version: "0.9.0", WindowNS: 5e9, Availability: &c.stored}))
		if r.RecoveryVerdict() != c.verdict || r.Availability.Reason != c.reason {
			t.Errorf("%+v became %+v, want %q and %q", c.stored, r.Availability, c.verdict, c.reason)
		}
	}
}

func TestNotesWithOnlyTextGetTheirKinds(t *testing.T) {
	r := decode(t, `{"version":"0.4.0","notes":["caveat: no triggers","it drifts"],"unsteady":"it drifts"}`)
	if n := r.NoteDetails; len(n) != 2 || n[0].Kind != "unmodelled" || n[1].Kind != noteUnsteady || n[1].Text != "it drifts" {
		t.Errorf("got %+v", n)
	}
}

func TestRetiredKindsAreReadAsTheirSuccessors(t *testing.T) {
	r := decode(t, `{"version":"0.12.0","verdict":"ok","notes":["brief"],"note_details":[{"kind":"window-too-short","category":"remark","text":"brief"}]}`)
	if n := r.NoteDetails[0]; n.Kind != noteShortWindow || n.Text != "brief" || r.Outcome() != outcome.ShortWindow {
		t.Errorf("got %+v and the outcome %v", n, r.Outcome().Symptoms())
	}
}

// The flag overloaded does not follow from these metrics, as it may not if another release has derived it.
func TestStoredFlagsBecomeEvidenceAndAreWrittenBack(t *testing.T) {
	r := decode(t, `{"version":"0.9.0","verdict":"ok","committed":100,"overloaded":true,"unsteady":"it grows","unstable":true}`)
	for _, r := range []*Result{r, decode(t, encode(t, r))} {
		if r.Outcome() != outcome.GrowingBacklog || !r.Overloaded() || r.Unsteady() != "it grows" || !r.Unstable() {
			t.Errorf("the outcome is %v, and the flags are %+v", r.Outcome().Symptoms(), r.flags())
		}
	}
}

func TestRequestOfAResultWithoutARecord(t *testing.T) {
	r := &Result{Command: `simulate run --nodes 4 --leaders by-node --check=false --invariant 'select '\''a'\'' --seed 1' --pipeline`}
	const want = "{[machines check holds pipeline] [{machines 4} {leaders by-node} {check false} {holds select 'a' --seed 1} {pipeline }]}"
	if got := fmt.Sprint(r.Settings().Request); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if !r.Settings().WasGiven("nodes") || r.Settings().WasGiven("seed") {
		t.Error("want nodes, and not seed, to count as given")
	}
}
