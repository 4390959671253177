package webwatch

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/course/conflict"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

func TestEachBarLeadsToItsOwnRequest(t *testing.T) {
	const link = "protocol=2pl&classes=a:1:ops%3D3%3Bb:1:ops%3D8&requests=150&warmup=50ms" + contended
	s := mustCompare(t, link).Outcomes[0].Timeline
	for _, segments := range [][]timelines.Segment{s.Work, s.Abort, s.Wait, s.Backoff} {
		for _, segment := range segments {
			if owners := ownersOf(s, segment); len(owners) != 1 {
				t.Fatalf("the segment %v belongs to %v", segment, owners)
			}
		}
	}
	for want, segment := range map[string]timelines.Segment{"deadlock": s.Abort[0], "waited": s.Wait[len(s.Wait)-1]} { // order: each is tried alone
		id := ownersOf(s, segment)[0]
		r, err := describeRequest(t.Context(), requestParams{runParams{link, 0}, id, s.From}, nil)
		if err != nil {
			t.Fatal(err)
		}
		title := fmt.Sprintf("Request %d of client %d, class ", id, segment[0])
		if !strings.HasPrefix(r.Title, title) || !strings.Contains(fmt.Sprint(r.Attempts), want) || r.Blockers == nil || slices.Contains(r.Blockers, id) {
			t.Errorf("got %+v, want %q with %q and its blockers", r, title, want)
		}
	}
	if _, err := describeRequest(t.Context(), requestParams{runParams{link, 0}, 1e6, 0}, nil); err == nil {
		t.Error("a request that never started has a history")
	}
}

func ownersOf(s timelines.Segments, segment timelines.Segment) (owners []txnproto.RequestID) {
	for _, r := range s.Requests {
		if r[0] == segment[0] && r[1] <= segment[1] && segment[1]+segment[2] <= r[1]+r[2] {
			owners = append(owners, txnproto.RequestID(r[3]))
		}
	}
	return owners
}

func TestAnomalies(t *testing.T) {
	r := &result.Result{Isolation: result.Isolation{Anomalies: []result.Anomaly{
		{Name: "lost-update", Count: 393},
		{Name: "G-nonadjacent", Count: 2},
		{Name: "G2-item", Count: 1000, AtLeast: true},
		{Name: "G1a", Count: 1},
		{Name: result.BrokenInvariant, Count: 1},
	}}}
	const want = "lost update (393 dependency cycles), G-nonadjacent (2 dependency cycles), write skew (1,000 or more dependency cycles), " +
		"aborted read (1 read), broken-invariant (1 run)"
	if got := findingsOf(r); len(got) != 1 || got[0].Text != want {
		t.Errorf("got %+v, want %q", got, want)
	}
	c := mustCompare(t, strings.Replace(small, "occ", "none", 1))
	if got := answerText(c); !strings.HasSuffix(got, "Without concurrency control, updates were lost.") || c.Outcomes[0].Findings != nil {
		t.Errorf("the answer is %q, and 2pl has the findings %+v", got, c.Outcomes[0].Findings)
	}
}

func TestStarvationByClass(t *testing.T) {
	const link = "protocol=occ&classes=short:3:ops%3D1%3Blong:1:ops%3D20&keys=500&requests=300&warmup=0s&starvation-after=30ms" + contended
	f := mustCompare(t, link).Outcomes[0].Findings[0]
	if text := strings.ReplaceAll(f.Text, "\u00a0", " "); !strings.HasPrefix(text, "long ") || !strings.Contains(text, "% by restarts, short ") {
		t.Errorf("the card says %q", text)
	}
	if r, err := describeRequest(t.Context(), requestParams{runParams{link, 0}, f.Example, 0}, nil); err != nil || !strings.HasSuffix(r.Title, "class long") || len(r.Attempts) < 2 {
		t.Errorf("the example is %+v (%v)", r, err)
	}
}

func TestTimelineWithAFault(t *testing.T) {
	const link = "protocol=2pl&distribution=uniform&shards=1&clients=2&think=100ms&warmup=1s&duration=6s&fault=none&fault=crash:n1@3s%2B500ms"
	c := mustCompare(t, link)
	if got := answerText(c); !strings.HasPrefix(got, "With faults, the unavailable time is ") {
		t.Errorf("the answer is %q", got)
	}
	o, axis := c.Outcomes[1], c.Summary.Cards[1].Axis
	marks := o.Timeline.Marks
	if o.Timeline.From != 0 || len(marks) < 2 || marks[0].From != 3*time.Second || marks[0].To != 3500*time.Millisecond {
		t.Fatalf("the timeline starts at %v, and has the marks %+v", o.Timeline.From, marks)
	}
	outage := marks[1]
	if outage.Kind != "outage" || outage.To >= axis.Span || c.Summary.Cards[0].Axis.Span != axis.Span || c.Outcomes[0].Timeline.Marks != nil {
		t.Errorf("the axes are %+v for %+v", c.Summary.Cards, outage)
	}

	// The marks and the bars have the same time: commits end before and after the outage, but not in it.
	var before, during, after int
	for _, s := range o.Timeline.Work {
		switch end := o.Axis.Span * time.Duration(s[1]+s[2]) / time.Duration(o.Timeline.Ticks); {
		case end < outage.From+10*time.Millisecond:
			before++
		case end < outage.To-10*time.Millisecond:
			during++
		default:
			after++
		}
	}
	if before == 0 || during > 0 || after == 0 {
		t.Errorf("%d commits before the outage, %d during it and %d after it", before, during, after)
	}

	abort := o.Timeline.Abort[0]
	place := conflict.Place{X: (float64(abort[1]) + float64(abort[2])/2) / float64(o.Timeline.Ticks), Y: (float64(abort[0]) + 0.5) / 2}
	if _, err := findConflicts(t.Context(), conflictParams{runParams{link, 1}, 0, o.Axis.Span, &place}); err != nil {
		t.Errorf("the abort at %+v: %v", place, err)
	}
}

func TestEachRecoveryIsMarked(t *testing.T) {
	const link = "protocol=2pl&distribution=uniform&shards=1&clients=2&think=10ms&duration=3s&fault=pause:leader0@1s%2B300ms,pause:leader0@2s%2B300ms"
	var got []time.Duration
	for _, m := range mustCompare(t, link).Outcomes[0].Timeline.Marks {
		if m.Kind == "recovery" {
			got = append(got, m.From.Round(100*time.Millisecond))
		}
	}
	if want := []time.Duration{1300 * time.Millisecond, 2300 * time.Millisecond}; !slices.Equal(got, want) {
		t.Errorf("recoveries at %v, want %v", got, want)
	}
}

func TestAnswerBeginsWithFailures(t *testing.T) {
	const link = "protocol=2pl&distribution=uniform&clients=2&think=10ms&replicas=1&duration=2s&fault=none&fault=crash:leader0@1s"
	got := answerText(mustCompare(t, link))
	if !strings.HasPrefix(got, "1 of 2 runs failed.") || !strings.HasSuffix(got, "the outage lasts until the end.") {
		t.Errorf("the answer is %q", got)
	}
}

func TestAnswerHasTheCaveatsOfEveryMetric(t *testing.T) {
	results := fake.RareClassStarves(`"rate":1000,"clients":24`)
	results[0].Breakdown[wire.PartAdmission], results[0].Breakdown[wire.PartNetwork] = 1e9, 1e9
	fake.AddFault(results[1], result.Availability{})
	sentences, caveats := answer(nil, conclude(results, "all"))
	if !strings.HasPrefix(sentences[0].String(), "Client limit: under 2pl") || len(caveats) != 1 || !strings.Contains(caveats[0], "of class long is 10") {
		t.Errorf("got %v with %q", sentences, caveats)
	}
}
