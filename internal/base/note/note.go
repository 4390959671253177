// Package note defines the notes of a run: remarks on its result that are not failures.
//
// A note is a Kind with Args. Its text is derived from them once, by Kind.With, and is only for
// reading: code decides by Kind, Category and Args. The names of kinds and arguments are part of
// the result JSON (docs/reference/result-json.md), so they must not change. The wording may.
//
// To add a note, define its kind in kinds.go, report kind.With(args) from the run, and regenerate
// the reference. That shows the text of each kind, and its comment if it has one. A note that gives
// advice needs a case in sim/advice_test.go, which follows it.
//
// Decode is the only function that inspects wording. It serves
// results that older releases stored, and text from other modules.
package note

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/message"
)

// Note is one remark on a run.
type Note struct {
	Kind     Kind     `json:"kind"`          // what the note says
	Category Category `json:"category"`      // how reports treat it
	Args     Args     `json:"args,omitzero"` // the values that it is about
	Text     string   `json:"text"`          // its entry in the run's notes
}

// Args holds the values that a note is about. Each kind uses a few of the fields.
type Args struct {
	Protocol string        `json:"protocol,omitempty"`    // the name of a protocol
	Setting  string        `json:"setting,omitempty"`     // the name of a flag, without dashes
	Value    string        `json:"value,omitempty"`       // the value of the setting, as on the command line
	Subject  string        `json:"subject,omitempty"`     // a fault, node, client, class or part, by name
	Count    uint64        `json:"count,omitempty"`       // a number
	Total    uint64        `json:"total,omitempty"`       // the number that the count is a part of
	Share    float64       `json:"share,omitempty"`       // a share between 0 and 1
	Duration time.Duration `json:"duration_ns,omitempty"` // a time
	Limit    time.Duration `json:"limit_ns,omitempty"`    // the time that the duration is compared with
	Detail   string        `json:"detail,omitempty"`      // free text, such as a reason or an error
	Advice   string        `json:"advice,omitempty"`      // the flags to change, as text; set only if a change is expected to help
	Changes  Changes       `json:"changes,omitzero"`      // the same advice as data; since version 0.6
	Effect   Effect        `json:"effect,omitempty"`      // the direction in which a departure moves the result, if it is known; since version 0.9

	// DetailMessage is Detail with its references to settings. If it is given, Kind.With derives Detail from it.
	DetailMessage message.Message `json:"-"`
	// Scope names the rows of a comparison that the note applies to. See Note.For.
	Scope string `json:"-"`
}

// Effect is the direction in which a departure from a published design moves a result.
type Effect string

// The effects.
const (
	Handicap  Effect = "handicap"  // the model is slower than the design, by up to the note's share of its latency
	Advantage Effect = "advantage" // the model is faster than the design
)

// Category groups kinds by how reports treat them.
type Category string

// The categories. Of the first two, a summary shows one note of each kind. Of the others it shows every note, and merges
// equal notes of several runs. Their texts must therefore depend on settings, and not on measurements.
const (
	Remark         Category = "remark"      // about one run
	ProtocolRemark Category = "protocol"    // about every run of the protocol that it names
	Caveat         Category = "caveat"      // something that a workload accepts but does not model
	Bottleneck     Category = "bottleneck"  // a saturated resource
	Bias           Category = "bias"        // a setting, often a default, that distorts the result
	Ignored        Category = "ignored"     // a setting that made no difference to the run
	Placement      Category = "placement"   // a choice of zones that no setting made
	Departure      Category = "departure"   // a difference from the published design that the run exercised
	Warning        Category = "warning"     // a failed check that does not fail the run
	Replication    Category = "replication" // how the runs of a comparison were replicated
	Server         Category = "server"      // which of several servers the protocol models
)

// Kind identifies what a note says.
type Kind string

// template makes the message of a note.
type template func(fields) message.Message

// fields are the arguments of a note, with Detail as a message.
type fields struct {
	Args
	Detail message.Message
}

type definition struct {
	kind     Kind
	category Category
	text     template
}

// definitions is in the order of kinds.go.
var definitions []definition

func define(kind Kind, category Category, text template) Kind {
	definitions = append(definitions, definition{kind, category, text})
	return kind
}

// Kinds returns all kinds of this release.
func Kinds() []Kind {
	kinds := make([]Kind, len(definitions))
	for i, d := range definitions {
		kinds[i] = d.kind
	}
	return kinds
}

// With returns the note of this kind with the given arguments. The kind must be one of Kinds.
func (k Kind) With(args Args) Note {
	d := k.definition()
	if d == nil {
		panic("note: undefined kind " + string(k))
	}
	args.Advice = cmp.Or(args.Changes.String(), args.Advice)
	args.Detail = cmp.Or(args.DetailMessage.String(), args.Detail)
	return Note{Kind: k, Category: d.category, Args: args, Text: d.text(fields{args, message.Text(args.Detail)}).String()}
}

// Detail returns Args.Detail, with its references to settings unless the note was read from a file.
func (n Note) Detail() message.Message { return message.Restore(n.Args.Detail, n.Args.DetailMessage) }

// Message returns the text of n with its references to settings. A note that another release or module worded has none.
func (n Note) Message() message.Message {
	d := n.Kind.definition()
	if d == nil {
		return message.Text(n.Text)
	}
	return message.Restore(n.Text, d.text(fields{n.Args, n.Detail()}))
}

func (k Kind) definition() *definition {
	if i := slices.IndexFunc(definitions, func(d definition) bool { return d.kind == k }); i >= 0 {
		return &definitions[i]
	}
	return nil
}

// Note returns the note of a kind that has no arguments.
func (k Kind) Note() Note { return k.With(Args{}) }

// For returns the text of the note in a comparison where it applies only to the rows that scope
// names. It is for Unmodelled, FreeTimestamps, ImmediateWrites and CoordinatorLog, whose texts have
// a place for the scope.
func (n Note) For(scope string) string {
	if n.Kind.definition() == nil { // a later release stored it
		return n.Text
	}
	n.Args.Scope = scope
	return n.Kind.With(n.Args).Text
}

// Find returns the first note that has one of the kinds.
func Find(notes []Note, kinds ...Kind) (n Note, found bool) {
	if i := slices.IndexFunc(notes, func(n Note) bool { return slices.Contains(kinds, n.Kind) }); i >= 0 {
		return notes[i], true
	}
	return Note{}, false
}

// Texts returns the text of each note.
func Texts(notes []Note) (texts []string) {
	for _, n := range notes {
		texts = append(texts, n.Text)
	}
	return texts
}
