package suite

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/registry"
	"interleave/internal/base/shell"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// The report fits a terminal of 80 by 24. go test indents it by four columns, and adds four lines.
const reportWidth, reportLines = 76, 20

// replay is an input of the command "simulate schedule".
type replay struct {
	steps     string // "" if the command cannot show the failure
	retry     bool
	onCluster string // the same as a mockhost.Schedule, or ""
}

// replayError is a failure that a schedule shows.
type replayError struct {
	replay replay
	error
}

func (e *replayError) Unwrap() error { return e.error }

// failure is a check that has failed under go test.
type failure struct {
	*property.Failure
	test string // the name of its subtest
}

func newFailure(c check, test string, err error) failure {
	return failure{describeFailure(c, err), test}
}

// report returns the smallest of the failures and the number of the others, or "" if there are none.
func report(p *txnproto.Protocol, failures []failure, checks int) string {
	if len(failures) == 0 {
		return ""
	}
	f := slices.MinFunc(failures, func(a, b failure) int { return property.Compare(a.Failure, b.Failure) })
	head := wrap(fmt.Sprintf("Check %q failed:", f.Check))
	tail := f.commands(p)
	if others := len(failures) - 1; others > 0 {
		tail = append(tail, fmt.Sprintf("%d more of the %d checks failed; go test -v prints them all.", others, checks))
	}
	body := strings.Split(f.Text, "\n")
	if room := reportLines - len(head) - len(tail); len(body) > room {
		// The description is at the start, and the call that went wrong is usually near the end.
		const last = 5
		omitted := fmt.Sprintf("  (%d lines omitted; go test -v prints them)", len(body)-room+1)
		body = slices.Concat(body[:max(0, room-last-1)], []string{omitted}, body[len(body)-min(last, len(body)):])
	}
	return strings.Join(slices.Concat(head, body, tail), "\n")
}

// commands returns the lines that say how to look at f more closely.
func (f *failure) commands(p *txnproto.Protocol) []string {
	registered, ok := txnproto.ProtocolNamed(p.Name)
	if !ok || f.Schedule == "" {
		levels := strings.Split(regexp.QuoteMeta(f.test), "/")
		pattern := shell.Portable(strings.Join(levels, "$/") + "$")
		return append([]string{"To run only this check, with all its output:"}, shellLines("go test ./... -v -run", pattern)...)
	}
	program := "./cmd/simulate"
	if _, external := registry.Extended(registry.Protocol, p.Name); external {
		program = "."
	}
	words := []string{"go run " + program + " schedule", "--protocol " + p.Name}
	for _, param := range p.Params {
		// With changes a default.
		if slices.ContainsFunc(registered.Params, func(r txnproto.Param) bool { return r.Name == param.Name && r.Default != param.Default }) {
			words = append(words, shell.Portable("--param", param.Name+"="+param.Default))
		}
	}
	if f.Retry {
		words = append(words, "--retry")
	}
	words = append(words, shell.Portable(f.Schedule))
	return append([]string{"To step through it, run this at the root of your module:"}, shellLines(words...)...)
}

func shellLines(parts ...string) []string {
	return strings.Split(shell.Wrap(parts, reportWidth, shell.OnWindows), "\n")
}

// wrap returns the lines of text, with those that are too long broken under their own indentation.
func wrap(text string) []string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		if layout.Width(line) <= reportWidth {
			lines = append(lines, line)
			continue
		}
		indent := line[:len(line)-len(strings.TrimLeft(line, " "))]
		lines = append(lines, layout.Fill(indent, indent+indent, strings.Fields(line), reportWidth)...)
	}
	return lines
}
