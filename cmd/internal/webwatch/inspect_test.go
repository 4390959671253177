package webwatch

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webschedule"
	"interleave/course/conflict"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

const contended = "&distribution=zipfian&theta=0.9&replication=quorum"

// inspectAt returns the fields of the link that a click opens. A nil place stands for the button.
func inspectAt(t *testing.T, link string, place *conflict.Place) ([]weblink.Field, error) {
	t.Helper()
	opened, err := inspect(t.Context(), conflictParams{runParams{link, 0}, 30 * time.Millisecond, 50 * time.Millisecond, place}, nil)
	if err != nil {
		return nil, err
	}
	return weblink.Parse(opened.Link)
}

var toldWait = regexp.MustCompile(`T1 \(client \d+\) waited .* for T2 \(client \d+\) because of a conflict on (\w) `)

// checkSchedule executes the schedule of a link as the Schedule view does, and checks that what its note tells happens.
func checkSchedule(t *testing.T, fields []weblink.Field) {
	t.Helper()
	text, note := weblink.Value(fields, "schedule"), weblink.Value(fields, "note")
	s, err := schedule.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := stepwise.Run(weblink.Value(fields, "protocol"), nil, s, stepwise.Options{})
	if err != nil {
		t.Fatal(err)
	}
	wait := toldWait.FindStringSubmatch(note)
	if !slices.ContainsFunc(r.Steps, func(s stepwise.Step) bool {
		if wait != nil {
			return s.Txn == 1 && s.Event == stepwise.StepWaits && s.Over == wait[1] && slices.Contains(s.For, 2)
		}
		return s.Txn == 1 && s.Event == stepwise.StepAborted && (strings.Contains(note, helpOf(s.Reason)) || strings.Contains(note, "was committing"))
	}) {
		t.Errorf("%s\nbut under %s, %s gives: %s", note, r.Protocol, text, r.Brief())
	}
	want := "aborted"
	if wait != nil {
		want = "T2"
	}
	if lane, step := openedStep(t, fields); lane != "T1" || !strings.Contains(step.Outcome, want) && step.Lead != "Deadlock" {
		t.Errorf("%s\nbut under %s, %s opens at step %s: %s", note, r.Protocol, text, step.ID, step.Sentence)
	}
}

// openedStep returns the step that the Schedule view shows for a link, and the name of its transaction.
func openedStep(t *testing.T, fields []weblink.Field) (string, webschedule.Step) {
	t.Helper()
	request := fmt.Sprintf(`{"method":"schedule.run","params":{"text":%q,"protocol":%q}}`, weblink.Value(fields, "schedule"), weblink.Value(fields, "protocol"))
	var response struct{ Result webschedule.Response }
	if err := json.Unmarshal([]byte(webapi.Serve(t.Context(), webschedule.Methods(), request, nil)), &response); err != nil {
		t.Fatal(err)
	}
	runs := response.Result.Result.Runs
	run := runs[len(runs)-1]
	i := slices.IndexFunc(run.Steps, func(s webschedule.Step) bool { return s.ID == weblink.Value(fields, "step") })
	if i < 0 {
		t.Fatalf("%s names no step", weblink.Format(fields))
	}
	return run.Lanes[run.Steps[i].Lane].Name, run.Steps[i]
}

func helpOf(reason string) string {
	reasons := txnproto.Reasons()
	return reasons[slices.IndexFunc(reasons, func(r txnproto.AbortReason) bool { return r.String() == reason })].Help()
}

// checkProtocol checks the conflict of the button, and those at some places of the timeline. It returns how many of the
// clicks have opened the very conflict that they selected.
func checkProtocol(t *testing.T, protocol string, clicks int) (exact int) {
	t.Helper()
	link := "protocol=" + protocol + contended
	fields, err := inspectAt(t, link, nil)
	if err != nil {
		t.Fatal(err)
	}
	checkSchedule(t, fields)
	for row := range clicks {
		fields, err := inspectAt(t, link, &conflict.Place{X: 0.1, Y: (float64(row) + 0.5) / 24})
		if err != nil {
			if !strings.Contains(err.Error(), "there is no conflict here") {
				t.Error(err)
			}
			continue
		}
		checkSchedule(t, fields)
		note := weblink.Value(fields, "note")
		if strings.Contains(note, "the nearest one") {
			continue
		}
		if exact++; !strings.Contains(note, fmt.Sprintf("T1 (client %d)", row)) {
			t.Errorf("a click in the row of client %d opens: %s", row, note)
		}
	}
	return exact
}

func TestInspect(t *testing.T) {
	for _, protocol := range []string{"2pl", "to", "occ"} {
		if checkProtocol(t, protocol, 5) == 0 {
			t.Errorf("%s: no click has opened its own conflict", protocol)
		}
	}
}

func TestNothingToInspect(t *testing.T) {
	for link, want := range map[string]string{ // order: each is tried alone
		"protocol=spanner" + contended:                    "Spanner models a whole distributed system",
		"protocol=none" + contended:                       "this timeline has no conflict",
		"protocol=2pl&clients=1&per-client=3" + contended: "this timeline has no conflict",
	} {
		if _, err := inspectAt(t, link, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", link, err, want)
		}
	}
}

func TestAnomalyAsSchedule(t *testing.T) {
	for link, want := range map[string]string{
		"protocol=none": "", "protocol=rc": "", "protocol=si": "write skew", "protocol=postgres&param=default_transaction_isolation=read-committed": "",
	} {
		opened, err := showAnomaly(t.Context(), runParams{link + contended + "&requests=500", 0}, nil)
		if err != nil {
			t.Fatalf("%s: %v", link, err)
		}
		fields, _ := weblink.Parse(opened.Link)
		text, note := weblink.Value(fields, "schedule"), weblink.Value(fields, "note")
		s, _ := schedule.Parse(text)
		params := map[string]string{}
		for _, f := range fields {
			if name, value, _ := strings.Cut(f.Value, "="); f.Name == "param" {
				params[name] = value
			}
		}
		r, err := stepwise.Run(weblink.Value(fields, "protocol"), params, s, stepwise.Options{})
		if err != nil || r.Anomalies == nil || !strings.Contains(note, want) || strings.Contains(note, "prevents") {
			t.Errorf("%s: %s has no anomaly (%v): %s", link, text, err, note)
		}
	}
	if _, err := showAnomaly(t.Context(), runParams{"protocol=2pl&requests=50" + contended, 0}, nil); err == nil {
		t.Error("two-phase locking has an anomaly")
	}
}
