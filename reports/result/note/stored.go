package note

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// This file reads the notes of earlier releases. It is the only code that inspects wording.

// successors maps each retired kind to the one that has replaced it.
var successors = map[Kind]Kind{
	"clients-saturated":    "client-limit",
	"coordinator-log":      "uneven-default",
	"fault-not-started":    "no-fault",
	"fault-without-effect": "no-fault",
	"free-timestamps":      "uneven-default",
	"immediate-writes":     "uneven-default",
	"latency-drifts":       "other",
	"script-failures":      "errors",
	"think-time-ignored":   "setting-ignored",
	"warmup-too-short":     "short-window",
	"window-too-short":     "short-window",
}

// Upgraded returns a stored note under the current name of its kind. It keeps its arguments and its text.
func (n Note) Upgraded() Note {
	n.Kind = cmp.Or(successors[n.Kind], n.Kind)
	return n
}

// The wording below is that of releases up to 0.4, which stored only text. It must not follow changes in the table of findings.

var unevenDefaults = []string{
	"bias: the timestamp counter is free; --timestamps oracle adds a round trip",
	"bias: a round trip per write; try --write-path buffered",
	"bias: coordinator-log commit by default; --commit two-phase compares like with like",
}

var storedPrefixes = []struct {
	prefix   string
	kind     Kind
	category Category
}{
	{"caveat: ", "unmodelled", Caveat},
	{"innodb models ", "modelled-server", Server},
	{"bottleneck: ", "other", Bottleneck},
	{"bias: ", "other", Bias},
	{"ignored: ", "other", Ignored},
	{"departure: ", "other", Departure},
	{"warning: ", "other", Warning},
}

// Decode recovers what reports need to know from a note that an earlier release stored as text. The note keeps that
// text. protocol is the run's.
func Decode(text, protocol string) Note {
	if slices.Contains(unevenDefaults, text) {
		return Note{Kind: "uneven-default", Category: Bias, Text: text}
	}
	for _, p := range storedPrefixes {
		if rest, ok := strings.CutPrefix(text, p.prefix); ok {
			return Note{Kind: p.kind, Category: p.category, Args: Args{Detail: rest}, Text: text}
		}
	}
	for _, separator := range []string{" script execution failed: ", " script executions failed; first error: "} {
		number, firstError, found := strings.Cut(text, separator)
		if count, err := strconv.ParseUint(number, 10, 64); found && err == nil {
			return Note{Kind: "errors", Category: Remark, Args: Args{Count: count, Detail: firstError}, Text: text}
		}
	}
	n := Note{Kind: "other", Category: Remark, Args: Args{Detail: text}, Text: text}
	if strings.HasPrefix(text, protocol+" ") {
		n.Category = ProtocolRemark
	}
	return n
}

// Match returns the note for each text: the one of typed that has it, or else the decoded one.
func Match(texts []string, typed []Note, protocol string) []Note {
	notes := make([]Note, len(texts))
	for i, text := range texts {
		if at := slices.IndexFunc(typed, func(n Note) bool { return n.Text == text }); at >= 0 {
			notes[i] = typed[at]
		} else {
			notes[i] = Decode(text, protocol)
		}
	}
	return notes
}
