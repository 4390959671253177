package webcluster

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"interleave/txnproto"
)

func pageText(v *View) string {
	lines := []string{v.Question, textOf(v.Answer), v.Story.Title, transcript(v)}
	if v.WhatIf != nil {
		lines = append(lines, v.WhatIf.Text)
	}
	return strings.Join(lines, "\n")
}

func expectText(t *testing.T, v *View, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).MatchString(pageText(v)) {
			t.Errorf("%s: want %q in\n%s", v.Link, pattern, pageText(v))
		}
	}
}

// stepWith returns the first step whose title has a text.
func stepWith(t *testing.T, v *View, text string) *Step {
	t.Helper()
	step := find(v.Story.Steps, func(s *Step) bool { return strings.Contains(s.Title, text) })
	if step == nil {
		t.Fatalf("%s: want %q in\n%s", v.Link, text, transcript(v))
	}
	return step
}

// mustRecord returns a run of one second. It has the scenarios' settings, unless the given ones include a fault.
func mustRecord(t *testing.T, settings string) *history {
	t.Helper()
	r, err := parseRequest("scenario=commit&duration=1s" + settings)
	if err != nil {
		t.Fatal(err)
	}
	h, err := r.record(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func TestWaiterNamesAllThatItWaitedFor(t *testing.T) {
	h, shared := mustRecord(t, "&keys=4"), 0
	for _, a := range h.Attempts {
		followed := h.transaction(a.Txn)
		for _, step := range tell(followed).Steps {
			if !strings.HasSuffix(step.Title, "can continue.") {
				continue
			}
			for _, w := range h.Waits {
				if w.End != step.Marks[0].At || !strings.HasPrefix(step.Title, w.Txn.String()+" ") || len(w.For) < 2 {
					continue
				}
				shared++
				for _, blocker := range w.For {
					if !regexp.MustCompile(blocker.String() + `\b`).MatchString(step.Text) {
						t.Errorf("%v waited for %v: %s", w.Txn, w.For, step.Text)
					}
				}
			}
		}
	}
	if shared == 0 {
		t.Error("no story has a wait for two transactions")
	}
}

func TestMessageOutlivesItsSender(t *testing.T) {
	plain := mustShow(t, "scenario=commit&duration=1s", nil)
	vote := stepWith(t, plain, "votes yes").Arrows[0]
	sender := mustRecord(t, "").transaction(txnproto.TxnID(plain.Story.Txn)).doubts[0].Holders[0].Node
	for _, kind := range []string{"crash", "pause"} {
		v := mustShow(t, plain.Link, &Edit{Action: addFault, Kind: kind, Node: int(sender), At: roundBetween(vote.From, vote.To)})
		expectText(t, v, `votes yes\. n\d sent this before the `+kind)
	}
}

func TestAnnouncedCommitNeedsNoLaterLeader(t *testing.T) {
	plain := mustShow(t, "scenario=commit&duration=1s&machines=1&replicas=1", nil)
	expectText(t, plain, "^What happens to a transaction while no node fails", `appends “prepare.*\n.*votes yes`, `appends “finish.*\n.*acknowledges`)
	v := mustShow(t, plain.Link, &Edit{Action: addFault, Kind: "crash", At: stepWith(t, plain, "appends “commit").At})
	expectText(t, v, `commits, because all participants vote yes.* stays in doubt for [\d.]+ s after n1 crashes\.`)
}

func TestStagingIsNoDecision(t *testing.T) {
	v := mustShow(t, "scenario=commit&duration=1s&commit=parallel", nil)
	expectText(t, v, "crashes just after staging")
	v = mustShow(t, v.Link, &v.WhatIf.Edit)
	expectText(t, v, "aborts, because .* before a staging record is replicated", "after a staging record is durable")
	expectText(t, mustShow(t, v.Link, &v.WhatIf.Edit), "has announced no outcome, but .* a copy of the staging record")
}

func TestStoryTitle(t *testing.T) {
	h, titles := mustRecord(t, ""), map[string]bool{}
	for _, a := range h.Attempts {
		if followed := h.transaction(a.Txn); a.Outcome == txnproto.Committed {
			title, text := storyTitle(followed, "two-phase"), textOf(answer(followed))
			titles[title] = true
			if strings.Contains(text, "without a vote") != (title == "One-phase commit of") {
				t.Errorf("%s %v: %s", title, a.Txn, text)
			}
		}
	}
	if len(titles) != 2 {
		t.Errorf("the titles are %v", titles)
	}
}

func TestRunWithoutFaultsShowsItsCommitProtocol(t *testing.T) {
	for _, commit := range commitProtocols {
		expectText(t, mustShow(t, scenarioSettings+"&commit="+commit.Name, nil), commit.Title+" of", "votes yes")
	}
}

// A crash that never ends leaves a shard with one replica without a leader.
func TestEndlessCrash(t *testing.T) {
	h, unsent := mustRecord(t, "&protocol=2pl&workload=bank&keys=12&clients=4&network=5ms&replicas=1&fault=crash:n2@100ms"), 0
	if f := h.Faults[0]; h.faultAt(f.Nodes[0], "crash", h.End) == nil {
		t.Errorf("the crash ends at %v", f.End)
	}
	for _, a := range h.Attempts {
		if followed := h.transaction(a.Txn); len(followed.messages) == 0 && a.Outcome == txnproto.Aborted {
			unsent++
			if text := textOf(answer(followed)); !strings.Contains(text, "because s2 has no leader") {
				t.Error(text)
			}
		}
	}
	if unsent == 0 {
		t.Error("every attempt sends an operation")
	}
}

func TestClientsCountFromZero(t *testing.T) {
	expectText(t, mustShow(t, "scenario=commit&duration=1s&clients=1", nil), "Client 0 asks")
}

var learns = regexp.MustCompile(`tells (s\d on n\d) to .* That ends|^(Client \d+) learns|aborted at (Client \d+)`)

// askedTooLate returns the title of a step in which a lane asks or votes after it has learned the outcome, or "".
func askedTooLate(story Story) string {
	var informed []string
	for _, step := range story.Steps {
		if strings.Contains(step.Text, "as prepared") { // A restart has put a participant in doubt again.
			informed = nil
		}
		for _, name := range informed {
			if strings.HasPrefix(step.Title, name+" asks") || strings.HasPrefix(step.Title, name+" votes yes") {
				return step.Title
			}
		}
		if names := learns.FindStringSubmatch(step.Title + " " + step.Text); names != nil {
			informed = append(informed, strings.Join(names[1:], ""))
		}
	}
	return ""
}

func TestInquiryCrossesTheDecision(t *testing.T) {
	expectText(t, mustShow(t, "scenario=crash-after&protocol=occ", nil),
		`asks .* for the decision\. The message is lost`, `appends “finish.*\nAn earlier request for the decision from s\d on n\d reaches`)
}

func TestShortCrashNamesTheElection(t *testing.T) {
	v := mustShow(t, "scenario=crash-before&duration=1s", nil)
	v = mustShow(t, v.Link, &Edit{Action: endFault, At: v.Faults[0].From + 100*time.Millisecond})
	expectText(t, v, `After the fault ends, s\d takes another [\d.]+ m?s to elect a leader`)
}
