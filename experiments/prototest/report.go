package prototest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/protofile"
	"interleave/internal/base/units"
	"interleave/internal/base/userbug"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/txnproto/conformance/property"
)

// Status is the outcome of one property.
type Status string

// The statuses. Only Failed fails the test.
const (
	Passed  Status = "passed"
	Failed  Status = "failed"
	Skipped Status = "skipped"
)

// Result is the outcome of one property.
type Result struct {
	Name     string `json:"name"`
	Status   Status `json:"status"`
	Detail   string `json:"detail"`             // what holds, what has gone wrong, or why it was skipped
	Schedule string `json:"schedule,omitempty"` // the steps of a failure, if simulate schedule can show them
	Replay   string `json:"replay,omitempty"`   // the command that shows a failure again
	Summary  string `json:"summary,omitempty"`  // a few words on a failure, if the first line of Detail does not serve

	failure   *property.Failure
	isFurther bool // see Test.Further
}

// Failure returns nil unless the property has failed or warned, and in this process.
func (r Result) Failure() *property.Failure { return r.failure }

// Report is the outcome of a test.
type Report struct {
	FormatVersion int                  `json:"format_version"`
	Version       string               `json:"version"`
	Protocol      string               `json:"protocol"`
	File          *result.ProtocolFile `json:"protocol_file,omitempty"`
	Isolation     string               `json:"isolation,omitempty"` // the level that the protocol guarantees
	Passed        bool                 `json:"passed"`
	Properties    []Result             `json:"properties"`
	// AlsoPasses has the declarations that the protocol lacks, and with which it would pass too.
	AlsoPasses []string `json:"also_passes_with,omitempty"`
	property.Coverage
	Attempts uint64 `json:"simulated_attempts,omitempty"` // those that have ended in the simulations of the property fuzz
	Seed     uint64 `json:"seed,omitempty"`               // of the random schedules
	property.Scope
}

func newReport(protocol string) *Report {
	r := &Report{FormatVersion: 1, Version: sim.Version, Protocol: protocol, Passed: true}
	if f := protofile.Named(protocol); f != nil {
		r.File = &result.ProtocolFile{Name: f.Base(), SHA256: f.Hash}
	}
	return r
}

// NotLoaded returns the report on a file whose code does not compile or start.
func NotLoaded(path string, bug *userbug.Error, program suggest.Program) *Report {
	return NotTested(path, Result{Name: propertyLoad, Detail: bug.Text, Summary: bug.Summary, Replay: program.With("test", path)})
}

// NotTested returns the report on a protocol whose properties are unknown because of one failure.
func NotTested(path string, failure Result) *Report {
	failure.Status, failure.failure = Failed, &property.Failure{}
	r := newReport(protofile.PlainName(path))
	r.add(failure)
	return r
}

func (r *Report) add(result Result) {
	r.Properties, r.Passed = append(r.Properties, result), r.Passed && result.Status != Failed
}

func (r *Report) with(status Status) []Result {
	return slices.DeleteFunc(slices.Clone(r.Properties), func(p Result) bool { return p.Status != status })
}

const statusWidth, nameWidth = 9, 20

// Line returns the line of a property.
func (r Result) Line(style layout.Styler) string {
	status := map[Status]string{Passed: style.Good("ok"), Failed: style.Bad("FAILED"), Skipped: style.Faint("skipped")}
	lead := layout.Pad(status[r.Status], statusWidth) + layout.Pad(r.Name, nameWidth)
	return lead + r.Brief(layout.ScreenWidth-statusWidth-nameWidth) + "\n"
}

// Brief returns the detail in at most so many characters.
func (r Result) Brief(room int) string {
	detail, _, _ := strings.Cut(cmp.Or(r.Summary, r.Detail), "\n")
	detail = strings.TrimSuffix(detail, ":")
	if text := []rune(detail); len(text) > room {
		return strings.TrimSpace(string(text[:room-1])) + "…"
	}
	return detail
}

// FirstFailure returns the failure that the author should look at first. REQUIRES: the test has failed, and in this process.
func (r *Report) FirstFailure() Result {
	failures := r.with(Failed)
	// If the protocol does not repeat itself, neither do its other failures.
	if i := slices.IndexFunc(failures, func(f Result) bool { return f.failure.Unrepeatable }); i >= 0 {
		return failures[i]
	}
	// To be correct comes first.
	if general := slices.DeleteFunc(slices.Clone(failures), func(f Result) bool { return f.isFurther }); len(general) > 0 {
		failures = general
	}
	return slices.MinFunc(failures, func(a, b Result) int { return property.Compare(a.failure, b.failure) })
}

// Conclusion returns what follows the lines of the properties: the verdict, and the shortest failure.
func (r *Report) Conclusion(style layout.Styler) string {
	var t layout.Text
	t.Line("")
	failures := r.with(Failed)
	checked := len(r.Properties) - len(r.with(Skipped))
	if len(failures) == 0 {
		t.Wrap(style.Good("PASSED")+"  ", fmt.Sprintf("%s passes %s, at the isolation level %s%s.", r.Protocol, properties(checked), r.Isolation, Limits(r.Scope)))
		if r.AlsoPasses != nil {
			t.Wrap("", "Its schedules also pass with "+strings.Join(r.AlsoPasses, ", ")+
				". If that describes your design, declare it: without it, comparisons can charge for messages that you do not need.")
		}
		t.Wrap("", r.Disclaimer())
		return t.String()
	}
	shown := r.FirstFailure()
	if r.Isolation == "" { // It was not tested.
		return style.Bad("FAILED") + "  " + shown.Detail + "\n"
	}
	t.Wrap(style.Bad("FAILED")+"  ", fmt.Sprintf("%s fails %d of %s. Begin with %s:", r.Protocol, len(failures), properties(checked), shown.Name))
	t.Line("")
	if shown.Schedule != "" && shown.failure.Size > maxPrintedSteps {
		t.Wrap("  schedule: ", fmt.Sprintf("%d steps, which --format json lists", shown.failure.Size))
	} else if shown.Schedule != "" {
		t.Wrap("  schedule: ", shown.Schedule)
	}
	t.Lines("  ", shown.Detail)
	if shown.Replay != "" {
		t.Line("")
		t.Line("To replay it:")
		t.Line("  " + shown.Replay)
	}
	return t.String()
}

// Limits returns the clauses that narrow a verdict, each after a comma.
func Limits(s property.Scope) (text string) {
	if s.Shards == 1 {
		text = ", on one shard"
	} else if s.Shards > 1 {
		text = fmt.Sprintf(", on up to %d shards", s.Shards)
	}
	if len(s.Waived) > 0 {
		text += ", with " + strings.Join(s.Waived, ", ") + " waived"
	}
	return text
}

// Disclaimer says what was searched.
func (r *Report) Disclaimer() string {
	var tried []string
	if r.Cases > 0 {
		tried = append(tried, "all orders of "+units.Quantity(uint64(r.Cases), "small case", "small cases"))
	}
	if r.Schedules > 0 {
		tried = append(tried, units.Quantity(uint64(r.Schedules), "random schedule", "random schedules"))
	}
	if r.Attempts > 0 {
		tried = append(tried, "simulations of "+units.Quantity(r.Attempts, "attempt", "attempts"))
	}
	if tried == nil {
		return "This is not a proof."
	}
	last := len(tried) - 1
	if last > 0 {
		tried[last] = "and " + tried[last]
	}
	if r.Schedules > 0 || r.Attempts > 0 {
		tried[last] += "; --schedules tries more"
	}
	return "This is not a proof: it tried " + strings.Join(tried, ", ") + "."
}

func properties(n int) string { return units.Quantity(uint64(n), "property", "properties") }
