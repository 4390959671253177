package caveat

import (
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// OfPolicies returns a caveat if a policy of the leader has an advantage that a side behind it lacks.
func OfPolicies(leader Side, behind []Side) finding.Caveats {
	for _, rival := range behind {
		if name := leader.policyNoted(finding.KeyHints); name != "" && rival.policyNoted(finding.KeyHints) == "" {
			return finding.Caveats{{Kind: finding.KeyHints, Side: leader.Name, Rival: rival.Name, Detail: name}}
		}
		if name := leader.policyNoted(finding.FreeDecisions); name != "" && rival.policyNoted(finding.FreeDecisions, finding.KeyHints) == "" {
			return finding.Caveats{{Kind: finding.FreeDecisions, Side: leader.Name, Rival: rival.Name, Detail: name}}
		}
	}
	return nil
}

// policyNoted returns the name of a policy that has a note of one of the kinds, or "".
func (s Side) policyNoted(kinds ...note.Kind) string {
	n, _ := note.Find(s.Runs[0].NoteDetails, kinds...)
	return n.Args.Subject
}
