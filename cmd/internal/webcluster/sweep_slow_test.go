//go:build slow

package webcluster

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/nodes/runevent"
	"interleave/reports/analysis/replay"
	"interleave/txnproto"
)

func TestScenariosUnderOtherCosts(t *testing.T) {
	for _, settings := range []string{"", "&network=1ms&duration=2s", "&network=17ms", "&fsync=4ms&seed=3", "&protocol=occ", "&protocol=to&machines=5&replicas=5"} {
		for _, s := range scenarios {
			if !s.unreplicated || !strings.Contains(settings, "replicas") {
				t.Run(s.name+settings, func(t *testing.T) { checkScenario(t, s.name, settings) })
			}
		}
	}
}

// A program that is built on cli.Main registers its controllers in this way.
func init() {
	own := *txnproto.MustProtocol("to")
	own.Name = "own"
	txnproto.Register(&own)
}

// Each controller that the view offers is drawn. They take turns among the commit protocols that they can use.
func TestEveryController(t *testing.T) {
	start, err := Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(start.Controllers, "own") || slices.Contains(start.Controllers, "spanner") {
		t.Errorf("the controllers are %v", start.Controllers)
	}
	for i, controller := range start.Controllers {
		link := fmt.Sprintf("scenario=crash-after&duration=1s&protocol=%s&commit=%s", controller, commitProtocols[i%3].Name)
		if _, err := parseRequest(link); err != nil {
			link = "scenario=crash-after&duration=1s&protocol=" + controller
		}
		// A controller with weak isolation can fail the bank's checks, which is a warning.
		if v, err := show(t.Context(), link, nil); err != nil {
			t.Errorf("%s: %v", link, err)
		} else if !strings.Contains(textOf(v.Answer), "commits") || len(v.Faults) != 1 {
			t.Errorf("%s: %s", link, textOf(v.Answer))
		}
	}
}

var plans = flag.Uint64("plans", 30, "the number of random fault plans")

func randomLink(random *rand.Rand) string {
	pick := func(choices ...string) string { return choices[random.IntN(len(choices))] }
	nodes := 1 + random.IntN(5)
	replicas := min(nodes, []int{1, 3, 3, 3, 5}[random.IntN(5)])
	sync := "serial"
	if replicas > 1 {
		sync = pick("serial", "serial", "parallel")
	}
	var plan []string
	for range 1 + random.IntN(4) {
		target, kind := fmt.Sprint("n", 1+random.IntN(nodes)), pick("crash", "partition", "pause")
		if kind == "partition" && nodes > 1 {
			target += pick("", "", "/nodes", "/clients")
		}
		plan = append(plan, fmt.Sprintf("%s:%s@%dus%s", kind, target, random.IntN(1_500_000), pick("%2B3ms", "%2B80ms", "%2B300ms", "%2B700ms", "%2B700ms", "")))
	}
	return fmt.Sprintf("protocol=%s&commit=%s&workload=bank&keys=12&workload-param=audit=%s&clients=4&network=3ms&duration=2s&election-timeout=150ms&rpc-timeout=40ms"+
		"&shards=3&machines=%d&replicas=%d&leader-sync=%s&seed=%d&fault=%s",
		pick("2pl", "2pl", "2pl-woundwait", "to", "occ", "si", "ssi", "mvto", "silo"), pick("two-phase", "parallel", "coordinator-log"), pick("0", "0.2"),
		nodes, replicas, sync, random.IntN(1000), strings.Join(plan, ","))
}

func TestRandomPlans(t *testing.T) {
	for seed := range *plans {
		link := randomLink(rand.New(rand.NewPCG(seed, 0)))
		r, err := parseRequest(link)
		if err != nil {
			t.Fatalf("%s: %v", link, err)
		}
		h, err := r.record(t.Context())
		if err != nil {
			t.Fatalf("%s: %v", link, err)
		}
		followed, _ := r.followed(h)
		for _, node := range r.view(h, followed).Nodes {
			for _, status := range node.Statuses {
				if text := textOf(status.Phrases); !isSentence(text) {
					t.Errorf("%s: %s at %v: %q", link, node.Name, status.At, text)
				}
			}
		}
		for _, a := range h.Attempts {
			if problem := checkTransaction(h.transaction(a.Txn)); problem != "" {
				t.Errorf("view=cluster&%s&txn=%d: %s", link, uint64(a.Txn), problem)
			}
		}
	}
}

// Malformed text has a verb without its value, a missing name, or a time that stands for "never".
var malformed = regexp.MustCompile(`%!|  | [,.]|\b[nsT]0\b|entry 0|\d h\b|-\d|“ `)

func isSentence(text string) bool {
	return len(text) > 3 && strings.HasSuffix(text, ".") && text[0] != ' ' && !malformed.MatchString(text)
}

// checkTransaction returns what is wrong with a transaction's answer and story, or "".
func checkTransaction(t *transaction) string {
	text := textOf(answer(t))
	if !isSentence(text) {
		return "the answer is " + text
	}
	if problem := checkAnswer(t, text); problem != "" {
		return problem + ": " + text
	}
	story := tell(t)
	if len(story.Steps) == 0 {
		return "the story is empty"
	}
	if title := askedTooLate(story); title != "" {
		return "a step follows its answer: " + title
	}
	var previous time.Duration
	for _, step := range story.Steps {
		if !isSentence(step.Title) || !isSentence(step.Text) || step.At < previous || step.At > t.Recording.End+time.Microsecond {
			return fmt.Sprintf("the step %+v is malformed", step)
		}
		previous = step.At
		for _, a := range step.Arrows {
			if a.From > a.To || a.To > step.At || min(a.Sender, a.Receiver) < 0 {
				return fmt.Sprintf("the step %+v has a bad arrow", step)
			}
		}
		if strings.Contains(step.Text, "is final") && t.outcome() != txnproto.Committed {
			return "a final decision to commit is not the outcome"
		}
		if strings.Contains(step.Text, "has lasted") && step.At == t.Recording.End {
			return "the end of the run ends a fault"
		}
	}
	whatIf(t)
	return ""
}

// checkAnswer compares an answer with the raw events, and with the logs at the end of the run.
func checkAnswer(t *transaction, text string) string {
	var told txnproto.Outcome
	for _, e := range t.Events {
		if f, ok := e.Fact.(runevent.AttemptEnded); ok && f.Txn == t.Txn {
			told = f.Outcome
		}
	}
	var logged, staged bool
	if t.Coordinator >= 0 {
		for _, replica := range finalState(t.Recording).Replicas[t.Coordinator] {
			for _, e := range replica.Log {
				isFinal := e.Txn == t.Txn && e.Index <= replica.Committed
				logged = logged || isFinal && e.Kind == runevent.EntryCommit
				staged = staged || isFinal && e.Kind == runevent.EntryStaging
			}
		}
	}
	says := func(part string) bool { return strings.Contains(text, part) }
	writes := slices.ContainsFunc(t.Accesses, func(a runevent.Access) bool { return a.Kind == txnproto.Write })
	switch {
	case says(" commits") != (told == txnproto.Committed || logged):
		return "it disagrees with the client or the log"
	case told == txnproto.Aborted && !says(" aborts"), says(" aborts") && (logged || told == txnproto.Committed):
		return "it disagrees about an abort"
	case says("writes nothing") && writes:
		return "the transaction writes"
	case (says("before a decision") || says("before a staging record") || says("no decision")) && (logged || staged):
		return "the log has a decision"
	case (says("finds the decision") || says("the decision reaches") || says("commit record")) && !logged, says("its staging record") && !staged:
		return "the log lacks the record"
	case says("()"), says("(none)"):
		return "it has no reason"
	}
	return ""
}

var finalStates = map[*runevent.Recording]*replay.State{}

func finalState(r *runevent.Recording) *replay.State {
	if finalStates[r] == nil {
		clear(finalStates)
		finalStates[r] = replay.StateAt(r, r.End)
	}
	return finalStates[r]
}

// A story says of a decision that a crash would lose it, and later that it can outlive one. A crash at that step must agree.
func TestStepsForetellCrashes(t *testing.T) {
	for _, settings := range []string{"", "&protocol=occ&commit=coordinator-log", "&protocol=to&machines=5&replicas=5"} {
		v, checked := mustShow(t, "scenario=commit&duration=1s"+settings, nil), 0
		for _, step := range v.Story.Steps {
			for claim, want := range map[string]string{"now would lose it": "aborts", "can outlive a crash": "commits", "is final": "commits"} {
				if !strings.Contains(step.Text, claim) {
					continue
				}
				checked++
				crashed := mustShow(t, v.Link, &Edit{Action: addFault, Kind: "crash", Node: v.WhatIf.Edit.Node, At: step.At})
				if got := textOf(crashed.Answer); !strings.Contains(got, want) || crashed.Story.Txn != v.Story.Txn {
					t.Errorf("%s: after %q, the answer is %q", crashed.Link, step.Text, got)
				}
			}
		}
		if checked != 3 {
			t.Errorf("%s: the story makes %d of the 3 claims", v.Link, checked)
		}
	}
}
