package webcluster

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webtext"
	"interleave/internal/testutil/suite"
	_ "interleave/internal/testutil/tuned"
	_ "interleave/txnproto/protocols"
)

func mustShow(t *testing.T, link string, edit *Edit) *View {
	t.Helper()
	v, err := show(t.Context(), link, edit)
	if err != nil {
		t.Fatalf("%s: %v", link, err)
	}
	if len(v.Warnings) > 0 {
		t.Errorf("%s: %q", v.Link, v.Warnings)
	}
	return v
}

func textOf(phrases []Phrase) (text string) {
	for _, p := range phrases {
		text += p.Text
	}
	return text
}

func transcript(v *View) (text string) {
	for _, step := range v.Story.Steps {
		text += step.Title + " " + step.Text + "\n"
	}
	return text
}

// expectations has, for each scenario, patterns of its answer and of some of its events, in their order.
var expectations = map[string][]string{
	"commit": {
		`^Transaction T\d+ commits, because all participants vote yes and the decision reaches a majority`,
		"to commit T", "to prepare T", "votes yes", "decides to commit", "That is a majority", "is final", "has committed", "acknowledges",
	},
	"crash-before": {
		`stays in doubt for [\d.]+ s and then aborts, because n\d crashes before a decision is replicated, and the new leader finds none\.$`,
		"votes yes", "decides to commit", "crashes.*not yet reached any log", "wins the election.*no decision", "presumes an abort",
	},
	"crash-after": {
		`stays in doubt for [\d.]+ s and then commits, because the new leader finds the decision in its Raft log\.$`,
		"decides to commit", "crashes.*already ha(s|ve) a copy", "wins the election.*It has “commit T", "entry of its own term.*is final", "to commit T.*That ends",
	},
	"minority": {
		`stays in doubt for [\d.]+ s and then aborts, because n\d is cut off before a decision is replicated, and the new leader finds none\.$`,
		"is cut off", "appends “commit T", "in vain", "steps down", "wins the election.*no decision", "deletes entry",
	},
	"unreplicated": {
		`stays in doubt for [2-4][\d.]+ s and then aborts, because n\d crashes before a decision is logged, and no replica can answer in its place\. ` +
			`After the fault ends, n\d takes another [12][\d.]* s to time out and elect itself\.$`,
		"crashes", "for the decision.*is down", "restarts", "elects itself.*election timeout", "presumes an abort",
	},
}

func checkScenario(t *testing.T, name, settings string) {
	v := mustShow(t, "view=cluster&scenario="+name+settings, nil)
	if got := textOf(v.Answer); !regexp.MustCompile(expectations[name][0]).MatchString(got) || v.Setup.Scenario != name {
		t.Errorf("%s: the answer is %q", v.Link, got)
	}
	if title := askedTooLate(v.Story); title != "" {
		t.Errorf("%s: %q follows its answer in\n%s", v.Link, title, transcript(v))
	}
	if events := strings.Join(expectations[name][1:], "(?s:.*)"); !regexp.MustCompile(events).MatchString(transcript(v)) {
		t.Errorf("%s: want %q in\n%s", v.Link, expectations[name][1:], transcript(v))
	}
}

func TestScenarios(t *testing.T) {
	for _, s := range scenarios {
		t.Run(s.name, func(t *testing.T) { checkScenario(t, s.name, "&duration=1s") })
	}
}

func TestWhatIfReversesTheOutcome(t *testing.T) {
	v := mustShow(t, "scenario=commit&duration=1s", nil)
	txn := v.Story.Txn
	for _, want := range []string{"aborts", "commits", "aborts"} {
		v = mustShow(t, v.Link, &v.WhatIf.Edit)
		if got := textOf(v.Answer); !strings.Contains(got, "and then "+want) || v.Story.Txn != txn {
			t.Fatalf("%s: got %q, want that T%d %s", v.Link, got, txn, want)
		}
	}
}

// past returns what the view shows of the replicas before a time.
func past(v *View, before time.Duration) (all []any) {
	for _, node := range v.Nodes {
		for _, replica := range node.Replicas {
			for _, s := range replica.States {
				if s.At < before {
					all = append(all, s.At, s.Role, s.Term, s.Commit, s.Last)
				}
			}
		}
	}
	return all
}

func TestCommandSpellsDurationsInASCII(t *testing.T) {
	if got := mustShow(t, "scenario=commit&duration=1s&fsync=250µs", nil).Command; !strings.Contains(got, " --fsync 250us") {
		t.Errorf("got %s", got)
	}
}

func TestEdits(t *testing.T) {
	const at = 600 * time.Millisecond
	plain := mustShow(t, "scenario=commit&duration=1s", nil)
	paused := mustShow(t, plain.Link, &Edit{Action: addFault, Kind: "pause", Node: 1, At: at})
	if !strings.Contains(paused.Command, "--fault pause:n2@600ms+2s") || paused.Duration != 4*time.Second || paused.Cursor != at {
		t.Errorf("%s lasts %v, with the cursor at %v", paused.Command, paused.Duration, paused.Cursor)
	}
	if !slices.Equal(past(plain, at), past(paused, at)) || slices.Equal(past(plain, time.Second), past(paused, time.Second)) {
		t.Error("want the same past and another future")
	}
	ended := mustShow(t, paused.Link, &Edit{Action: endFault, At: at + 50*time.Millisecond})
	if got := ended.Faults[0].Text; got != "n2 is paused for 50 ms" {
		t.Errorf("after ending it: %s", got)
	}
	undone := mustShow(t, ended.Link, &Edit{Action: undoFault, At: at})
	if len(undone.Faults) > 0 || !slices.Equal(past(plain, time.Second), past(undone, time.Second)) {
		t.Errorf("after undoing it: %s", undone.Link)
	}
}

func TestLinkRestoresTheView(t *testing.T) {
	v := mustShow(t, "scenario=commit&duration=1s&network=lan&clients=1&think=20ms", nil)
	again := mustShow(t, v.Link+"&at=0.25s", nil)
	if again.Link != v.Link || again.Cursor != 250*time.Millisecond || transcript(again) != transcript(v) {
		t.Errorf("%s opens as %s, at %v", v.Link, again.Link, again.Cursor)
	}
	edited, err := show(t.Context(), v.Link+"&seed=2", nil)
	if err != nil || len(edited.Warnings) != 1 || !strings.Contains(edited.Warnings[0], "the link was edited") {
		t.Errorf("an edited link: %v, %v", edited, err)
	}
}

func TestRefusals(t *testing.T) {
	for link, want := range map[string]string{
		"scenario=flood":                                   `scenario "flood" is not allowed: want one of commit, crash-before`,
		"scenario=commit&txn=x":                            `txn "x" is not allowed`,
		"scenario=commit&at=-1s":                           `at "-1s" is not allowed`,
		"scenario=commit&duration=1s&txn=9999":             "txn 9999 is not allowed: want one of the run's",
		"scenario=commit&outcome=no":                       `outcome "no" is not allowed: want hidden`,
		"scenario=commit&colour=red":                       "colour",
		"protocol=2pl,occ":                                 "cannot draw 2 runs",
		"protocol=percolator":                              "” is percolator: want a protocol under two-phase",
		"protocol=2pl&machines=6":                          "is 6: want at most 5",
		"protocol=2pl&shards=6&machines=3":                 "is 6: want at most 5",
		"protocol=2pl&replication=quorum":                  "is quorum: want raft",
		"protocol=2pl&fault=loss:all@1s":                   "want crash, partition or pause",
		"protocol=2pl&fault=crash:n9@1s":                   "n9",
		"protocol=2pl&goal=throughput>1":                   "open an exercise in Watch",
		"scenario=commit&duration=1s&workload=ycsb&read=1": "needs a transaction that writes and commits",
	} {
		if _, err := show(t.Context(), "view=cluster&"+link, nil); err == nil || !strings.Contains(webtext.Error(err), want) {
			t.Errorf("%s: got %v, want %s", link, err, want)
		}
	}
}

func TestCommandLineRefusesAnUnplannedScenario(t *testing.T) {
	if _, err := live.ParseLink("view=cluster&scenario=minority&protocol=occ"); err == nil || !strings.Contains(err.Error(), "not its run") {
		t.Errorf("got %v", err)
	}
	link, err := live.ParseLink("view=cluster&protocol=occ&fault=none&scenario=commit&txn=3&at=1s&outcome=hidden")
	if err != nil || link.String() != "protocol=occ&fault=none" {
		t.Errorf("got %v, %v", link, err)
	}
}

// BenchmarkClick is the worker's part of a click on Crash, in the first scenario.
func BenchmarkClick(b *testing.B) {
	v, err := show(b.Context(), "view=cluster", nil)
	if err != nil {
		b.Fatal(err)
	}
	request := `{"method": "cluster.show", "params": {"link": "` + v.Link + `", "edit": {"action": "add", "kind": "crash", "node": 2, "at": 1000000000}}}`
	for b.Loop() {
		b.ReportMetric(float64(len(webapi.Serve(b.Context(), Methods(), request, func(float64) {}))), "bytes")
	}
}

func TestFaultAtAnyEventKeepsTheTransaction(t *testing.T) {
	v := mustShow(t, "scenario=commit&duration=1s", nil)
	for i, step := range v.Story.Steps {
		for node := range v.Nodes {
			for k, kind := range []string{"crash", "partition", "pause"} {
				isLate := i >= len(v.Story.Steps)-3 && kind == "crash" && node == 1
				if !isLate && !suite.Samples(t, 13, i, node, k) {
					continue
				}
				if edited := mustShow(t, v.Link, &Edit{Action: addFault, Kind: kind, Node: node, At: step.At}); edited.Story.Txn != v.Story.Txn {
					t.Errorf("%s of node %d at event %d of T%d: %s", kind, node, i+1, v.Story.Txn, textOf(edited.Answer))
				}
			}
		}
	}
	if later := mustShow(t, v.Link, &Edit{Action: addFault, Kind: "crash", At: 900 * time.Millisecond}); later.Story.Txn == v.Story.Txn {
		t.Errorf("a fault long after T%d does not lead to a transaction that it strikes", v.Story.Txn)
	}
}
