package live

import (
	"interleave/cmd/internal/webtext"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// RunIsolation says how the isolation of one run compares with what an exercise requires.
type RunIsolation struct {
	Allowed bool `json:"allowed"`
	// Weakness continues a sentence about the run, as in "guarantees no isolation". It says why the run is not allowed,
	// or else why it is weaker than serializable. It is "" if neither is the case.
	Weakness string `json:"weakness,omitempty"`
}

func judgeIsolation(r result.Isolation, required history.Level) RunIsolation {
	if weakness := shortfall(r, required); weakness != "" {
		return RunIsolation{Weakness: weakness}
	}
	// Without the check, a student's own protocol would only have to declare the level.
	if required != history.NoLevel && r.Found == result.Unchecked {
		return RunIsolation{Weakness: "ran without the isolation check"}
	}
	return RunIsolation{Allowed: true, Weakness: shortfall(r, history.Serializable)}
}

// shortfall says how the guarantee or the history of a run is weaker than a level, or returns "" if neither is. A
// history that happens to have no anomaly does not make up for a weak guarantee.
func shortfall(r result.Isolation, level history.Level) string {
	promised, _ := history.ParseLevel(r.Promised) // An unknown level guarantees nothing.
	found, err := history.ParseLevel(r.Found)
	checked := err == nil
	switch {
	case promised == history.NoLevel && level != history.NoLevel:
		return "guarantees no isolation"
	case !promised.Implies(level):
		return "guarantees only " + webtext.Guarantee(promised)
	case checked && !found.Implies(level):
		return "has a history that violates " + webtext.Guarantee(level)
	default:
		return ""
	}
}
