//go:build slow

package cli

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
	"interleave/course/sessions"
	"interleave/internal/base/shell"
	"interleave/sim"
	"interleave/sim/stepwise/trace"
)

// The Schedule view agrees with the command that it shows, for every example under every protocol that it offers.
func TestScheduleViewAgreesWithCommand(t *testing.T) {
	start, err := webschedule.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	texts := []string{
		"w1(p) r2(q) r2(p) w3(q) r1(q) c1 c2 c3",
		"-- a comment\nRTS(x)=0 WTS(x)=0; w(x,8) r(x,6)",
		"T1: IS(shop) S(orders) r(row7) unlock(orders) unlock(shop)",
		"T1:S(P), T2:X(Q), T2:X(P), T1:X(Q), c2",
	}
	for _, e := range start.Examples {
		texts = append(texts, e.Text)
	}
	for _, text := range texts {
		for _, p := range askScheduleView(t, webschedule.Request{Text: text}).Controls.Protocols {
			view := askScheduleView(t, webschedule.Request{Text: text, Protocol: p.Name}).Result
			args := shell.Split(view.Command)[1:]
			out, errs, _ := command(sim.Run, "", slices.Insert(args, 1, "--format", "json")...)
			var printed printedRuns
			if err := json.Unmarshal([]byte(out), &printed); err != nil {
				t.Fatalf("%s: %v\n%s", view.Command, err, errs)
			}
			if got, want := shownEvents(view.Runs[0]), printed.events(); !slices.Equal(got, want) {
				t.Errorf("%s: the view has %q, and the command %q", view.Command, got, want)
			}
			verdicts := fmt.Sprint(view.Runs[len(view.Runs)-1].Verdicts)
			if (strings.Contains(verdicts, "Not serializable") || strings.Contains(verdicts, "Not recoverable: aborted read")) != printed.hasAnomaly() {
				t.Errorf("%s: the view's verdicts are %s", view.Command, verdicts)
			}
		}
	}
}

func askScheduleView(t *testing.T, r webschedule.Request) webschedule.Response {
	t.Helper()
	request, _ := json.Marshal(map[string]any{"method": "schedule.run", "params": r})
	answer := webapi.Serve(t.Context(), webschedule.Methods(), string(request), func(float64) {})
	var response struct{ Result webschedule.Response }
	if err := json.Unmarshal([]byte(answer), &response); err != nil || response.Result.Result == nil {
		t.Fatalf("%+v: %v in %s", r, err, answer)
	}
	return response.Result
}

// shownEvents lists the waits and the aborts of a run.
func shownEvents(run webschedule.Run) (events []string) {
	for _, s := range run.Steps {
		switch name := run.Lanes[s.Lane].Name; {
		case s.Tone == webschedule.Waits && s.Outcome != "deferred":
			events = append(events, name+" waits")
		case s.Outcome == "aborted", strings.HasPrefix(s.Lead, "Error"):
			events = append(events, name+" aborts")
		}
	}
	return events
}

// printedRuns has the parts of the command's output that are compared.
type printedRuns struct {
	Textbook  []tracedRun
	Runs      []tracedRun
	Exercise  struct{ Runs []tracedRun }
	Protocols [][]sessions.Result
	RepCRec   []struct {
		Steps        []struct{ Txn, Event string }
		Serializable bool
	}
}

type tracedRun struct {
	Trace     []trace.Step
	Anomalies [][]string
}

// events is like shownEvents, for the first run. The view shows a wait that aborts its own transaction as the abort alone.
func (j printedRuns) events() (events []string) {
	add := func(name string, waits, aborts bool) {
		if waits {
			events = append(events, name+" waits")
		} else if aborts {
			events = append(events, name+" aborts")
		}
	}
	switch {
	case j.Protocols != nil:
		for _, e := range j.Protocols[0][0].Events {
			add(e.Session, e.Waits, e.Error != "")
		}
	case j.RepCRec != nil:
		for _, s := range j.RepCRec[0].Steps {
			add(s.Txn, s.Event == "waiting", s.Event == "aborted")
		}
	default:
		steps := slices.Concat(j.Textbook, j.Runs, j.Exercise.Runs)[0].Trace
		for i, s := range steps {
			isVictim := s.Reason.Cycle != nil && i+1 < len(steps) && steps[i+1].Txn == s.Txn && steps[i+1].Reason.Kind == "deadlock"
			add(s.Txn.String(), s.Decision == trace.Blocked && !isVictim, s.Decision == trace.Aborted)
		}
	}
	return events
}

func (j printedRuns) hasAnomaly() bool {
	return len(j.Runs) > 0 && j.Runs[0].Anomalies != nil || j.Protocols != nil && j.Protocols[0][0].Anomalies != nil ||
		j.RepCRec != nil && !j.RepCRec[0].Serializable
}
