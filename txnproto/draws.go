package txnproto

import "strings"

// Draws says when the transactions of a protocol draw timestamps. A protocol that
// needs none has 0 and pays for none: what it compares by age is numbered for it.
type Draws uint8

// The occasions.
const (
	DrawsFirst     Draws = 1 << iota // at a request's first begin: its age over all attempts
	DrawsBegin                       // at each attempt's begin
	DrawsReader                      // at each attempt's begin, of those declared to read only
	DrawsStatement                   // before each read and scan: the statement's snapshot; a Conductor's statements are what lies between two StepTalk
	DrawsCommit                      // when a commit that wrote is decided
)

var drawsText = []struct {
	draws Draws
	text  string
}{
	{DrawsFirst, "when a request begins"},
	{DrawsBegin, "when an attempt begins"},
	{DrawsReader, "when a read-only transaction begins"},
	{DrawsStatement, "before each statement that reads"},
	{DrawsCommit, "when a commit is decided"},
}

// String says when, in words; "" for never.
func (d Draws) String() string {
	var parts []string
	for _, t := range drawsText {
		if d&t.draws != 0 {
			parts = append(parts, t.text)
		}
	}
	return strings.Join(parts, ", ")
}

// InOrder reports whether the protocol relies on timestamps that are drawn in order of
// real time: who reads at a snapshot must find all that was committed before it.
func (d Draws) InOrder() bool { return d&(DrawsReader|DrawsStatement|DrawsCommit) != 0 }
