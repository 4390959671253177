package caveat

import (
	"interleave/internal/base/note"
)

// OfPolicies returns a caveat if a policy of the leader has an advantage that a side behind it lacks.
func OfPolicies(leader Side, behind []Side) List {
	for _, rival := range behind {
		if name := leader.policyNoted(note.KeyHints); name != "" && rival.policyNoted(note.KeyHints) == "" {
			return List{{Kind: KeyHints, Side: leader.Name, Rival: rival.Name, Detail: name}}
		}
		if name := leader.policyNoted(note.FreeDecisions); name != "" && rival.policyNoted(note.FreeDecisions, note.KeyHints) == "" {
			return List{{Kind: FreeDecisions, Side: leader.Name, Rival: rival.Name, Detail: name}}
		}
	}
	return nil
}

// policyNoted returns the name of a policy that has a note of one of the kinds, or "".
func (s Side) policyNoted(kinds ...note.Kind) string {
	n, _ := note.Find(s.Runs[0].NoteDetails, kinds...)
	return n.Args.Subject
}
