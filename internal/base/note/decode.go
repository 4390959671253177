package note

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/message"
)

// Retired kinds. No run reports them any more, because simulate sensitivity measures these effects, but the results of
// releases up to 0.4 still have them.
var (
	// FreeTimestamps is only in results up to version 0.4, for a run that a timestamp oracle would slow noticeably.
	FreeTimestamps = define("free-timestamps", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: the timestamp counter is free%v; --timestamps oracle adds a round trip", a.scope(", which favours ", ""))
	})
	// ImmediateWrites is only in results up to version 0.4, for a protocol that gains nothing from the round trips of
	// its writes.
	ImmediateWrites = define("immediate-writes", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: a round trip per write%v; try --write-path buffered", a.scope(" handicaps ", ""))
	})
	// CoordinatorLog is only in results up to version 0.4, for a protocol that chose a faster commit protocol than
	// two-phase commit.
	CoordinatorLog = define("coordinator-log", Bias, func(a fields) message.Message {
		return message.Sprintf("bias: coordinator-log commit by default%v; --commit two-phase compares like with like", a.scope(", which favours ", ""))
	})
)

// Undercharged is only in results up to version 0.11, for code of another module that failed the cost check.
var Undercharged = define("undercharged", Warning, func(a fields) message.Message {
	return message.Sprintf("warning: %s is charged too little for %s, so its results are too good%v",
		a.Protocol, a.Detail, message.CommandLineOnly("; see --details"))
})

// The wording below is that of releases up to 0.4, which stored only text. It must not follow
// changes in kinds.go.

var storedTexts = map[string]Kind{
	"bias: the timestamp counter is free; --timestamps oracle adds a round trip":          FreeTimestamps,
	"bias: a round trip per write; try --write-path buffered":                             ImmediateWrites,
	"bias: coordinator-log commit by default; --commit two-phase compares like with like": CoordinatorLog,
}

var storedPrefixes = []struct {
	prefix   string
	kind     Kind
	category Category
}{
	{"caveat: ", Unmodelled, Caveat},
	{"innodb models ", ModelledServer, Server},
	{"bottleneck: ", Other, Bottleneck},
	{"bias: ", Other, Bias},
	{"ignored: ", Other, Ignored},
	{"departure: ", Other, Departure},
	{"warning: ", Other, Warning},
}

// Decode recovers what reports need to know from a note that has only its text: one that an older
// release stored, or that another module wrote. The note keeps that text. protocol is the run's.
func Decode(text, protocol string) Note {
	if kind, ok := storedTexts[text]; ok {
		return Note{Kind: kind, Category: Bias, Text: text}
	}
	for _, p := range storedPrefixes {
		if rest, ok := strings.CutPrefix(text, p.prefix); ok {
			return Note{Kind: p.kind, Category: p.category, Args: Args{Detail: rest}, Text: text}
		}
	}
	for _, separator := range []string{" script execution failed: ", " script executions failed; first error: "} {
		number, firstError, found := strings.Cut(text, separator)
		if count, err := strconv.ParseUint(number, 10, 64); found && err == nil {
			return Note{Kind: ScriptFailures, Category: Remark, Args: Args{Count: count, Detail: firstError}, Text: text}
		}
	}
	n := Other.With(Args{Detail: text})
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
