package webprotocol

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
	"interleave/course"
	"interleave/internal/base/userbug"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/conformance/suite"
	"interleave/txnproto/engine/calltrace"
)

type replayParams struct {
	Source
	Schedule string `json:"schedule"` // on a cluster, or in the notation of textbooks
	Retry    bool   `json:"retry"`
	// Property is the one whose failure the schedule shows, or "". It may belong to the Assignment, which is as in a TestRequest.
	Property   string `json:"property"`
	Assignment string `json:"assignment"`
}

// Replay is the execution of a schedule, with a step for each call of a controller.
type Replay struct {
	Run webschedule.Run `json:"run"`
	// Calls has an element for each step of the Run.
	Calls []Call `json:"calls"`
	// Start is the ID of the step to show first: the wrong decision or the failing call, or else a wait that never ends, or else the last.
	Start string `json:"start"`
	// Cause has the sentences that say why the schedule fails. It is empty if the schedule passes.
	Cause   []string `json:"cause"`
	Note    string   `json:"note"`
	Command string   `json:"command"`
}

// Call is what a step shows beyond its lane. It is zero for a step of the host.
type Call struct {
	Shard  string   `json:"shard"` // the heading of its controller
	Prints []string `json:"prints"`
	State  []Field  `json:"state"`
	// Line and Executed are in the Listing. Line, if not 0, has given the answer or has failed.
	Line     int   `json:"line"`
	Executed []int `json:"executed"`
}

// Field is a line of a controller's state.
type Field struct {
	Text    string `json:"text"`
	Changed bool   `json:"changed"` // by this call
}

// maxScheduleBytes is far above the length of a shrunk failure.
const maxScheduleBytes = 100_000

func (w *worker) replay(_ context.Context, params replayParams, _ webapi.Progress) (*Replay, error) {
	if len(params.Schedule) > maxScheduleBytes {
		return nil, fmt.Errorf("schedule: %d bytes are not allowed: want at most %d", len(params.Schedule), maxScheduleBytes)
	}
	protocol, file, err := w.load(params.Source)
	if err != nil {
		return nil, err
	}
	var executed *calltrace.Replay
	if suite.IsClusterSchedule(params.Schedule) {
		executed, err = suite.Trace(protocol, params.Schedule)
	} else {
		executed, err = executeTextbook(protocol, params)
	}
	if err != nil {
		return nil, err
	}
	b := &builder{listing: listingOf(file).Name, hasShards: executed.Shards > 1, states: map[txnproto.ShardID][]string{}}
	for _, step := range executed.Steps {
		b.add(step)
	}
	words := []string{"schedule", "--protocol", file.Path, "--explain"}
	if params.Retry {
		words = append(words, "--retry")
	}
	b.Cause, b.Command = executed.Cause, suggest.Program{OneLine: true}.With(append(words, params.Schedule)...)
	if executed.Omits {
		b.Note = calltrace.Omitted
	} else if executed.Skipped != nil {
		b.Note = "These steps are not possible at their place: " + strings.Join(executed.Skipped, " ")
	}
	return b.finish(), nil
}

// executeTextbook runs a schedule on one node. The result has a single step, with all calls.
func executeTextbook(p *txnproto.Protocol, params replayParams) (*calltrace.Replay, error) {
	in, err := course.Read("schedule", params.Schedule, course.Textbook)
	if err != nil {
		return nil, err
	} else if in.Schedule == nil {
		return nil, errors.New("schedule: locks and validations are not allowed here: want operations such as r1(x) w2(x) c1")
	}
	var log calltrace.Log
	var result *stepwise.Result
	err = pool.CatchPanic(func() (err error) {
		result, err = stepwise.Run(p.Name, nil, in.Schedule, stepwise.Options{Retry: params.Retry, Calls: &log})
		return err
	})
	r := &calltrace.Replay{Shards: 1, Steps: []calltrace.Step{{Trace: log.Calls}}, Omits: log.IsFull()}
	switch bug, isBug := errors.AsType[*userbug.Error](err); {
	case isBug:
		r.Cause = strings.Split(bug.Text, "\n")
	case err != nil:
		return nil, err
	case result.Stuck:
		r.Cause = []string{"No transaction can proceed: " + result.Waits.String()}
	case !result.Kept:
		r.Cause = slices.Concat(result.Anomalies...)
	case params.Assignment != "" && params.File == "":
		a, err := readAssignment(params.Assignment)
		if err != nil {
			return nil, err
		}
		a.MarkContradiction(params.Property, result, log.Calls)
	}
	return r, nil
}

// builder converts the steps of an execution.
type builder struct {
	Replay
	listing   string // the name of the file that the view shows
	hasShards bool
	states    map[txnproto.ShardID][]string // after the latest call
	waiting   []wait
}

// A wait is a transaction that is blocked on one shard.
type wait struct {
	lane  int
	shard txnproto.ShardID
	step  int // its number
}

// hostLane has the steps that concern no transaction.
const hostLane = "Shards"

func (b *builder) lane(name string) int {
	name = cmp.Or(name, hostLane)
	if i := slices.IndexFunc(b.Run.Lanes, func(l webschedule.Lane) bool { return l.Name == name }); i >= 0 {
		return i
	}
	b.Run.Lanes = append(b.Run.Lanes, webschedule.Lane{Name: name})
	return len(b.Run.Lanes) - 1
}

func (b *builder) add(s calltrace.Step) {
	before := len(b.Calls)
	for _, c := range s.Trace {
		if c.IsSilent() {
			b.states[c.Shard] = c.State
			continue
		}
		if len(b.Calls) == before && s.IsEvent {
			b.addEvent(s)
		}
		b.addCall(c)
	}
	if len(b.Calls) == before && s.Step != "" && before < calltrace.MaxCalls {
		b.addEvent(s)
	}
}

// addEvent adds a step of the host.
func (b *builder) addEvent(s calltrace.Step) {
	name := ""
	if s.Txn != 0 {
		name = s.Txn.String()
	}
	b.append(webschedule.Step{Lane: b.lane(name), Op: s.Step, Sentence: s.Meaning}, Call{})
}

func (b *builder) addCall(c *calltrace.Call) {
	step := webschedule.Step{Lane: b.lane(c.TxnName), Op: c.Method, Outcome: c.Outcome(), Sentence: c.String()}
	call := Call{Shard: "Controller", Prints: c.Prints, Executed: c.Executed}
	if b.hasShards {
		step.Again, call.Shard = c.Shard.String(), fmt.Sprint("Controller of ", c.Shard)
	}
	if c.File == b.listing {
		call.Line = c.Line
	}
	for _, text := range c.State {
		call.State = append(call.State, Field{text, !slices.Contains(b.states[c.Shard], text)})
	}
	b.states[c.Shard] = c.State
	b.waiting = slices.DeleteFunc(b.waiting, func(w wait) bool { return w.lane == step.Lane && w.shard == c.Shard })
	if c.Txn != 0 {
		b.Run.Lanes[step.Lane].Detail = fmt.Sprint("ts ", uint64(c.Timestamp))
	}
	if c.Method == "access" {
		step.Op = c.Argument
	} else if c.Method == "finish" && !c.Failed {
		step.Outcome = c.Argument
	}
	switch {
	case c.Wrong != "":
		step.Lead, step.Tone, step.Outcome = "Wrong", webschedule.Bad, "✗ "+step.Outcome
		step.Sentence += ", but " + c.Wrong
	case c.Failed:
		step.Lead, step.Tone = "Failure", webschedule.Bad
	case c.Answer != nil && c.Answer.IsWaiting():
		step.Tone = webschedule.Waits
	case c.Answer != nil && c.Answer.IsGranted():
		step.Tone = webschedule.Good
	}
	b.append(step, call)
	if c.Answer != nil && c.Answer.IsWaiting() {
		b.waiting = append(b.waiting, wait{step.Lane, c.Shard, len(b.Calls)})
	}
}

func (b *builder) append(step webschedule.Step, call Call) {
	step.Number = len(b.Calls) + 1
	step.ID = strconv.Itoa(step.Number)
	for _, w := range b.waiting {
		if w.lane != step.Lane && !slices.Contains(step.Waiting, w.lane) {
			step.Waiting = append(step.Waiting, w.lane)
		}
	}
	if step.Tone == webschedule.Bad && b.Start == "" {
		b.Start = step.ID
	}
	b.Run.Steps, b.Calls = append(b.Run.Steps, step), append(b.Calls, call)
}

func (b *builder) finish() *Replay {
	for i := range b.Run.Steps {
		b.Run.Steps[i].Position = fmt.Sprintf("Step %d of %d", i+1, len(b.Run.Steps))
	}
	last := len(b.Run.Steps)
	if len(b.waiting) > 0 {
		last = b.waiting[len(b.waiting)-1].step
	}
	b.Start = cmp.Or(b.Start, strconv.Itoa(last))
	return &b.Replay
}
