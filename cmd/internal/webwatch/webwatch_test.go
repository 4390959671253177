package webwatch

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webresult"
	"interleave/cmd/internal/webtext"
	"interleave/reports/render/draw"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const small = "protocol=2pl,occ&distribution=zipfian&theta=0.9&replication=quorum&requests=150&warmup=50ms"

// compared has the comparison of each link so far, which the tests only read.
var compared sync.Map

func mustCompare(t *testing.T, link string) *Comparison {
	t.Helper()
	if c, ok := compared.Load(link); ok {
		return c.(*Comparison)
	}
	c, err := Compare(t.Context(), link)
	if err != nil {
		t.Fatal(err)
	}
	compared.Store(link, c)
	return c
}

func mustPlan(t *testing.T, link string) *Plan {
	t.Helper()
	p, err := plan(t.Context(), linkParams{link}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func answerText(c *Comparison) string {
	var texts []string
	for _, s := range c.Summary.Answer {
		texts = append(texts, s.String())
	}
	return strings.Join(texts, " ")
}

func TestLinkRepeatsItsRuns(t *testing.T) {
	first := mustCompare(t, small).Summary
	for link, want := range map[string]string{ // order: each is tried alone
		first.Link:             "Reproduced exactly",
		first.Link + "&seed=2": "the link was edited",
	} {
		if s := mustCompare(t, link).Summary; !strings.Contains(s.Provenance, want) || s.Differs != (link != first.Link) {
			t.Errorf("%s: %q, want %q", link, s.Provenance, want)
		}
	}
}

// A closed-loop client without think time is always in exactly one state.
func TestSegmentsFillEachRow(t *testing.T) {
	for _, o := range mustCompare(t, small).Outcomes {
		s := o.Timeline
		if len(s.Work) == 0 || len(s.Abort) == 0 || len(s.Backoff) == 0 {
			t.Errorf("%d segments of work, %d of aborts and %d of backoff: want some of each", len(s.Work), len(s.Abort), len(s.Backoff))
		}
		all, ends := slices.Concat(s.Work, s.Abort, s.Unfinished, s.Wait, s.Epoch, s.Backoff), make([]int, s.Rows)
		slices.SortFunc(all, func(a, b timelines.Segment) int { return a[1] - b[1] })
		for _, segment := range all {
			row, start, length := segment[0], segment[1], segment[2]
			if start != ends[row] {
				t.Fatalf("row %d: a segment ends at %d, and the next starts at %d", row, ends[row], start)
			}
			ends[row] += length
		}
		if want := slices.Repeat([]int{s.Ticks}, 24); !slices.Equal(ends, want) {
			t.Errorf("the rows end at %v, want %d", ends, s.Ticks)
		}
	}
}

func TestPreviewIsTheTimelineOfItsRun(t *testing.T) {
	for i, o := range mustCompare(t, small).Outcomes {
		got, err := preview(t.Context(), previewParams{runParams{small, i}, o.Axis.Span}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(o.Timeline, *got); diff != "" {
			t.Errorf("run %d: %s", i, diff)
		}
	}
}

// With 100 clients, the warm-up is 800 ms unless the run finds that it can do with less.
func TestTimelineOfARunThatShortensItsWarmup(t *testing.T) {
	s := mustCompare(t, "protocol=none&distribution=uniform&replication=none&clients=100&requests=300").Outcomes[0].Timeline
	if s.From >= 800*time.Millisecond || len(s.Work) == 0 {
		t.Errorf("the timeline starts at %v, and has %d segments of work", s.From, len(s.Work))
	}
}

func TestPlan(t *testing.T) {
	type controls struct {
		NeedsChart, Slider, Switch bool
		Label, Chart               string
	}
	const levels = "Chart all values of theta"
	for link, want := range map[string]controls{ // order: each is tried alone
		small:                                  {false, true, true, "Zipfian skew (theta): 0.9", levels},
		"protocol=2pl&distribution=uniform":    {false, true, true, "Zipfian skew (theta): 0", levels},
		"protocol=2pl":                         {false, true, true, "Zipfian skew (theta)", levels},
		"protocol=2pl&workload=tpcc":           {false, false, true, "Zipfian skew (theta)", ""},
		small + "&clients=4,8":                 {true, true, true, "Zipfian skew (theta): 0.9", levels},
		small + "&clients=4,8&point=1":         {false, false, false, "Zipfian skew (theta): 0.9", "Chart the whole sweep"},
		small + "&seed=1..30":                  {NeedsChart: true},
		small + "&goal=starved<1&free=mpl":     {false, false, false, "Zipfian skew (theta): 0.9", levels},
		small + "&goal=starved<1&fixed=theta":  {false, false, true, "Zipfian skew (theta): 0.9", levels},
		small + "&goal=starved<1&clients=8,16": {false, true, true, "Zipfian skew (theta): 0.9", levels},
	} {
		p := mustPlan(t, link)
		got := controls{p.NeedsChart, p.Contention.Adjustable, p.Protocols != nil, p.Contention.Label, p.Chart.Text}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: %s", link, diff)
		}
		if p.Chart.Link != "" && !mustPlan(t, p.Chart.Link).NeedsChart {
			t.Errorf("%s: %s is no sweep", link, p.Chart.Link)
		}
	}
}

func TestCardsNameWhatDiffers(t *testing.T) {
	var got []string
	for _, card := range mustCompare(t, "protocol=2pl,calvin&distribution=uniform&replication=quorum&clients=1&per-client=1&shards=1,2").Summary.Cards {
		got = append(got, card.Variant)
	}
	shards := webtext.SettingLabel("shards")
	want := []string{shards + ": 1", shards + ": 1 (stored procedures)", shards + ": 2", shards + ": 2 (stored procedures)"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestNamedRows(t *testing.T) {
	const link = "rows=Crowded+%3D+2pl&rows=Limited+%3D+2pl+mpl%3D2+colour%3Dgreen&distribution=uniform&ops=2&replication=none&requests=1000"
	c := mustCompare(t, link)
	var got []string
	for _, card := range c.Plan.Cards {
		got = append(got, card.Name, card.Style.Colour)
	}
	colour := func(name string) string { return fmt.Sprint("c", slices.Index(draw.ColourNames, name)) }
	if diff := cmp.Diff([]string{"Crowded", colour("blue"), "Limited", colour("green")}, got); diff != "" {
		t.Error(diff)
	}
	if got := answerText(c); !strings.Contains(got, "Crowded has the highest throughput") || !c.Summary.Cards[0].Leads[0] || c.Summary.Cards[1].Leads[0] {
		t.Errorf("the answer is %q, and the cards are %+v", got, c.Summary.Cards)
	}
	if diff := cmp.Diff(c.Plan.Cards[1:], mustPlan(t, link+"&point=1").Cards, cmpopts.IgnoreFields(Card{}, "Variant")); diff != "" {
		t.Errorf("one run of the sweep: %s", diff)
	}
}

func TestProgressAdvancesDuringFollowUpRuns(t *testing.T) {
	const link = "protocol=2pl&distribution=uniform&replication=quorum&ops=1&clients=4&requests=200&goal=max<8ms"
	var fractions []float64
	o, err := run(t.Context(), runParams{link, 0}, func(f float64) { fractions = append(fractions, f) })
	if err != nil {
		t.Fatal(err)
	}
	r, err := webresult.Decode(o.Finished.Result)
	if err != nil || len(r.FollowUps) != 2 {
		t.Fatalf("want two further seeds: %v", err)
	}
	if !slices.IsSorted(fractions) || !slices.Contains(fractions, 0.5) || !slices.Contains(fractions, 2.0/3) || slices.Max(fractions) > 0.75 {
		t.Errorf("the progress is %v: want 1/2 after the first run, and 2/3 after the second", fractions)
	}
}

func TestAnswerNamesWhatItLeavesOut(t *testing.T) {
	got := mustCompare(t, strings.Replace(small, "occ", "si", 1)).Summary.Caveats
	if want := "Weaker: si guarantees less isolation (snapshot) than 2pl."; !slices.Contains(got, want) {
		t.Errorf("the caveats are %q, want %q", got, want)
	}
}

func TestBackgroundNotesAreFolded(t *testing.T) {
	notes := mustCompare(t, small).Summary.Notes
	isDeparture := func(text string) bool {
		return strings.HasPrefix(text, "Optimistic concurrency control protects the rows")
	}
	if slices.ContainsFunc(notes.Notes, isDeparture) || !slices.ContainsFunc(notes.MoreNotes, isDeparture) {
		t.Errorf("want OCC's departure from its paper among the folded notes only, got %q and %q", notes.Notes, notes.MoreNotes)
	}
}

func TestRunWithoutCommitsHasNoLatency(t *testing.T) {
	c := mustCompare(t, "protocol=2pl&distribution=uniform&replication=quorum&warmup=0s&duration=1us")
	if p99 := c.Outcomes[0].Readings[2]; p99.Text != "–" || !strings.Contains(strings.Join(c.Summary.Notes.Notes, " "), "too short") {
		t.Errorf("p99 is %+v, and the notes are %q", p99, c.Summary.Notes.Notes)
	}
}

func TestExercise(t *testing.T) {
	c := mustCompare(t, small+"&goal=throughput>=1,abort_ratio<=50%25&free=protocol")
	if got, want := c.Plan.Exercise.Goal, "Goal: throughput of at least 1 txn/s and abort rate of at most 50%"; got != want {
		t.Errorf("the goal is %q, want %q", got, want)
	}
	if g := c.Summary.Grade; !g.Solved || g.Cards[0].Text != "Goal met" || g.Cards[1].Text != "Goal not met" {
		t.Errorf("got %+v, want only 2pl to abort less than half of its attempts", g)
	}
	edited := mustCompare(t, strings.Replace(c.Summary.Link, "&theta=0.9", "&theta=0.5", 1)).Summary.Grade
	if edited.Solved || edited.Code != c.Summary.Grade.Code || !strings.Contains(edited.Verdict, "is fixed at 0.9, but was changed to 0.5") {
		t.Errorf("with another skew: %+v", edited)
	}
	for _, kind := range goalKinds() {
		mustPlan(t, small+"&goal="+strings.ReplaceAll(kind.Prefix+"5"+kind.Suffix, "%", "%25"))
	}
	for _, level := range levelChoices() {
		mustPlan(t, small+"&goal=p99<1s&isolation="+level.Value)
	}
}

func TestEverySettingCanBeFreed(t *testing.T) {
	var free []string
	for _, choice := range freeChoices() {
		free = append(free, choice.Settings...)
	}
	a := mustPlan(t, small+"&goal=p99<1s&free="+strings.Join(free, ",")).Exercise
	for _, f := range spec.Fields() {
		if !f.Outside && (!a.allows(f.Name) || !strings.Contains(a.Rules, webtext.SettingLabel(f.Name))) {
			t.Errorf("the form cannot free %s", f.Name)
		}
	}
}

func TestGradeNamesWeakIsolation(t *testing.T) {
	const (
		exercise = "protocol=none&distribution=uniform&replication=quorum&requests=100&warmup=10ms&goal=throughput>=1&free=protocol"
		why      = " “No concurrency control” meets the goal, but guarantees no isolation."
	)
	for _, c := range []struct {
		level   string
		tone    Tone
		verdict string
	}{
		{"&version=0.11.0", toneQualified, "Solved, but isolation was given up."},
		{"none", toneQualified, "Solved with weaker isolation, which the exercise allows."},
		{levelChoices()[0].Value, toneBad, "Not solved: the exercise requires serializability."},
	} {
		g := mustCompare(t, exercise+"&isolation="+c.level).Summary.Grade
		if g.Verdict != c.verdict+why || g.Tone != c.tone || g.Cards[0].Text != "Meets the goal, but guarantees no isolation" || g.Cards[0].Tone != c.tone {
			t.Errorf("%+v: got %+v", c, g)
		}
	}
}

func TestAxis(t *testing.T) {
	for span, want := range map[time.Duration]string{ // order: each is tried alone
		100 * time.Millisecond:   "0|25|50|75|100 ms",
		500 * time.Microsecond:   "0|100|200|300|400|500 µs",
		2500 * time.Millisecond:  "0|0.5|1|1.5|2|2.5 s",
		37219 * time.Microsecond: "0|10|20|37.2 ms",
	} {
		var labels []string
		for _, tick := range axisOf(span).Ticks {
			labels = append(labels, tick.Text)
		}
		if got := strings.Join(labels, "|"); got != want {
			t.Errorf("%v: got %s, want %s", span, got, want)
		}
	}
}

func TestEveryProtocolHasACharacter(t *testing.T) {
	all := characters()
	for _, p := range txnproto.AllProtocols() {
		if all[p.Name].Summary == "" {
			t.Errorf("%s has no summary", p.Name)
		}
	}
}

func TestBrowserIsNotToldToPassFlags(t *testing.T) {
	flag := regexp.MustCompile(`[ (]--[a-z]+`)
	for settings, setting := range map[string]string{ // order: each is tried alone
		"replicas=5":                                      "nodes",
		"replication=none&requests=20&warmup=0s":          "extend",
		"replication=none&max-virtual-time=1ms&warmup=0s": "max-virtual-time",
	} {
		var text string
		if c, err := Compare(t.Context(), "protocol=2pl&distribution=uniform&"+settings); err != nil {
			text = webtext.Error(err)
		} else {
			text = c.Outcomes[0].Failure + strings.Join(c.Summary.Notes.Notes, " ")
		}
		if want := "“" + webtext.SettingLabel(setting); flag.MatchString(text) || !strings.Contains(text, want) {
			t.Errorf("%s: want %s and no flag in: %s", settings, want, text)
		}
	}
}

func TestEachPhaseCanBeWatched(t *testing.T) {
	const link = "protocol=2pl,occ&distribution=zipfian&theta=0.3&replication=quorum&warmup=50ms&phases=calm:300ms%3Bsale:300ms:theta=0.99,read=0.2"
	whole, calm, sale := mustCompare(t, link), mustCompare(t, link+"&during=calm"), mustCompare(t, link+"&during=sale")
	marks := whole.Outcomes[0].Timeline.Marks
	if !slices.Equal(whole.Plan.Phases, []string{"calm", "sale"}) || len(marks) != 2 || marks[1].Text != "sale" || whole.Summary.Cards[0].Axis.Span != 600*time.Millisecond {
		t.Errorf("the whole run has the phases %q, the marks %v and the axis %+v", whole.Plan.Phases, marks, whole.Summary.Cards[0].Axis)
	}
	if got := answerText(whole) + answerText(sale); strings.Contains(got, "theta 0.3") || !strings.Contains(answerText(sale), "theta 0.99") {
		t.Errorf("got %q", got)
	}
	for i, c := range []*Comparison{calm, sale} {
		r, _ := webresult.Decode(c.Outcomes[1].Finished.Result)
		p, o := r.Phases[i], c.Outcomes[1]
		if from := int64(o.Timeline.From); o.Readings[1].Value != p.AbortRatio || from < p.FromNS || from+int64(o.Axis.Span) > p.ToNS || o.Timeline.Work == nil {
			t.Errorf("phase %s has %+v, and a timeline from %v", p.Name, o.Readings, o.Timeline.From)
		}
		if !strings.Contains(c.Summary.Link, "during="+p.Name) || c.Plan.Cards[0].Key == whole.Plan.Cards[0].Key {
			t.Errorf("phase %s has the link %s and the key of the whole run", p.Name, c.Summary.Link)
		}
	}
	if p := mustPlan(t, small+"&during=sale"); p.During != "" || strings.Contains(p.Link, "during") {
		t.Errorf("without phases: %+v", p)
	}
}
