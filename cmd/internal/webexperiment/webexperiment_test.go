package webexperiment

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/live"
)

// ask returns the error message of an answer, and otherwise decodes the answer.
func ask(t *testing.T, w *Worker, q question, answer any) (message string) {
	t.Helper()
	text, _ := json.Marshal(q)
	got, ok := w.Answer(t.Context(), string(text), nil)
	var failure struct{ Error string }
	if !ok || json.Unmarshal([]byte(got), &failure) != nil || json.Unmarshal([]byte(got), answer) != nil {
		t.Fatalf("%s: got %q", text, got)
	}
	return failure.Error
}

func TestSweepInAnyOrder(t *testing.T) {
	var coordinator Worker
	var s step
	const settings = "protocol=2pl,occ&distribution=uniform&keys=50&clients=4,2&replication=none&requests=20&warmup=0s&seed=1,2"
	if message := ask(t, &coordinator, question{Ask: "start", Link: settings}, &s); message != "" || len(s.Jobs) != 8 {
		t.Fatalf("%d jobs: %s", len(s.Jobs), message)
	}
	for jobs := s.Jobs; len(jobs) > 0; jobs = jobs[:len(jobs)-1] {
		if message := ask(t, &coordinator, question{Ask: "download", File: "data.csv"}, &file{}); message == "" || s.Done {
			t.Fatal("the sweep is complete too early")
		}
		last, executed := jobs[len(jobs)-1], execution{}
		ask(t, &Worker{}, question{Ask: "execute", Job: last.Job}, &executed)
		ask(t, &coordinator, question{Ask: "record", Results: map[int]string{last.Index: executed.Result}}, &s)
	}

	link, _ := live.ParseLink(s.Link)
	if c, err := new(live.Page).Compare(t.Context(), link, nil); err != nil || c.Same != live.Same {
		t.Errorf("%s does not reproduce the sweep: %v", s.Link, err)
	}
	const command = "simulate run --protocol 2pl,occ --distribution uniform --keys 50 --clients 4,2 --replication none --requests 20 --warmup 0s --seed 1,2"
	if s.Command != command {
		t.Errorf("got %s, want %s", s.Command, command)
	}
	// The markers of a line are in the order of the x axis, whatever the order of the runs.
	_, runs, _ := link.Open()
	clients := map[string][]int{}
	for _, p := range s.View.Charts[0].Points {
		clients[runs[p.Run].Protocol] = append(clients[runs[p.Run].Protocol], runs[p.Run].Clients)
		if want := "clients " + runs[p.Run].Get("clients"); !strings.Contains(p.Name, want) {
			t.Errorf("the point %q is not named after %s", p.Name, want)
		}
	}
	if diff := cmp.Diff(map[string][]int{"2pl": {2, 4}, "occ": {2, 4}}, clients); diff != "" {
		t.Error(diff)
	}
	if notes := strings.Join(s.View.Notes, "\n"); strings.Count(notes, "warm-up of 0s is too short") != 1 {
		t.Errorf("want one note on the warm-up, got:\n%s", notes)
	}
	if len(s.View.MoreNotes) != 7 || !s.View.NamesSettings {
		t.Errorf("want the notes of the other runs, and the hint on settings, got %+v", s.View.NoteList)
	}
}

// A result's JSON has only the command line's text, and the downloads must keep that.
func TestReferencesSurviveTheWorker(t *testing.T) {
	const brief = "&distribution=uniform&replication=none&warmup=0s&requests=20"
	for link, want := range map[string]string{
		"protocol=2pl&max-virtual-time=1ms" + brief: "reached “Virtual time limit: 1ms”",
		"protocol=calvin&logic=client" + brief:      "stored procedures (“Transaction logic: Stored procedure”)",
		"protocol=innodb" + brief:                   "MySQL: “Protocol parameters: server=mysql8”",
	} {
		var coordinator Worker
		var s step
		var executed execution
		ask(t, &coordinator, question{Ask: "start", Link: link}, &s)
		ask(t, &Worker{}, question{Ask: "execute", Job: s.Jobs[0].Job}, &executed)
		ask(t, &coordinator, question{Ask: "record", Results: map[int]string{0: executed.Result}}, &s)
		if shown := fmt.Sprint(s.View.Summary, s.View.Notes); !strings.Contains(shown, want) {
			t.Errorf("%s: want %q in %s", link, want, shown)
		}
		var report file
		ask(t, &coordinator, question{Ask: "download", File: "report.html"}, &report)
		if len(report.Data) == 0 || strings.Contains(string(report.Data), "“") {
			t.Errorf("%s: the report is empty, or has the wording of the web UI", link)
		}
	}
}

func TestRefusedExperiments(t *testing.T) {
	for _, c := range []struct{ link, want string }{
		{"protocol=2pl&seed=1..1001", "2000"},
		{"command=tune&protocol=2pl&budget=many", `budget: "many" is not allowed`},
		{"command=tune&protocol=2pl&budget=5", "“Budget”: 5 is too small"},
		{"command=tune&protocol=2pl&vary=clients", "clients cannot be tuned"},
		{"command=sensitivity&protocol=2pl&metric=speed", "“Rank by”: "},
		{"command=sensitivity&protocol=2pl&budget=40", "budget is not allowed with command=sensitivity"},
	} {
		if got := ask(t, &Worker{}, question{Ask: "start", Link: c.link}, &step{}); !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.link, got, c.want)
		}
	}
}
