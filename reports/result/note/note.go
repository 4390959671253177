// Package note has the stored form of a note, which is a finding about one run.
//
// A note is a Kind with Args. Package finding defines the kinds, and derives the text from the arguments. That text is only
// for reading: code decides by Kind, Category and Args. The names of kinds and arguments are part of the result JSON
// (docs/reference/result-json.md), whereas the wording may change.
package note

import (
	"slices"
	"time"

	"interleave/internal/base/message"
)

// Note is one finding about a run.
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

// Kind is the stored name of a kind of finding, whether that is a note or a caveat.
type Kind string

// VariesByRun reports whether the text of n may differ from run to run, so that one note of its kind stands for the others.
func (n Note) VariesByRun() bool { return n.Category == Remark || n.Category == ProtocolRemark }

// Detail returns Args.Detail, with its references to settings unless the note was read from a file.
func (n Note) Detail() message.Message { return message.Restore(n.Args.Detail, n.Args.DetailMessage) }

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
