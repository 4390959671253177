package schedule

import "fmt"

// Truth is the answer to one question about a schedule.
type Truth uint8

// The answers.
const (
	No Truth = iota
	Yes
	Unknown // the search is beyond its bound
)

var answerNames = [...]string{"no", "yes", "unknown"}

// String returns yes, no or unknown.
func (a Truth) String() string {
	if int(a) >= len(answerNames) {
		panic(fmt.Sprintf("schedule: unknown answer %d", uint8(a)))
	}
	return answerNames[a]
}

// MarshalText writes the answer's name.
func (a Truth) MarshalText() ([]byte, error) { return []byte(a.String()), nil }

// Class is a set of schedules that the theory has a name for.
type Class uint8

// The classes.
const (
	Serial Class = iota
	ConflictSerializable
	ViewSerializable
	FinalStateSerializable
	Recoverable
	Cascadeless
	Strict
	Rigorous
	CommitOrdered
	TwoPhaseLocking
	StrictTwoPhaseLocking
	RigorousTwoPhaseLocking
	TimestampOrdering
	ThomasWriteRule
	numClasses
)

var classText = [numClasses]struct{ name, title string }{
	Serial:                  {"serial", "serial"},
	ConflictSerializable:    {"conflict_serializable", "conflict serializable"},
	ViewSerializable:        {"view_serializable", "view serializable"},
	FinalStateSerializable:  {"final_state_serializable", "final-state serializable"},
	Recoverable:             {"recoverable", "recoverable"},
	Cascadeless:             {"cascadeless", "cascadeless (ACA)"},
	Strict:                  {"strict", "strict"},
	Rigorous:                {"rigorous", "rigorous"},
	CommitOrdered:           {"commit_ordered", "commit ordered"},
	TwoPhaseLocking:         {"two_phase_locking", "two-phase locking"},
	StrictTwoPhaseLocking:   {"strict_two_phase_locking", "strict 2PL"},
	RigorousTwoPhaseLocking: {"rigorous_two_phase_locking", "rigorous 2PL"},
	TimestampOrdering:       {"timestamp_ordering", "basic timestamp ordering"},
	ThomasWriteRule:         {"thomas_write_rule", "timestamp ordering with the Thomas write rule"},
}

// String returns the class's name in JSON.
func (c Class) String() string {
	if c >= numClasses {
		panic(fmt.Sprintf("schedule: unknown class %d", uint8(c)))
	}
	return classText[c].name
}

// Title returns the class in words.
func (c Class) Title() string {
	if c >= numClasses {
		panic(fmt.Sprintf("schedule: unknown class %d", uint8(c)))
	}
	return classText[c].title
}

// MarshalText writes the class's name.
func (c Class) MarshalText() ([]byte, error) { return []byte(c.String()), nil }

// Finding says whether a schedule is in a class, and which operations decide it.
type Finding struct {
	Class   Class  `json:"class"`   // the name of the class
	Holds   Truth  `json:"holds"`   // "yes", "no" or "unknown"
	Because string `json:"because"` // the reason in words
}

func yes(c Class, because string, args ...any) Finding {
	return Finding{c, Yes, fmt.Sprintf(because, args...)}
}

func no(c Class, because string, args ...any) Finding {
	return Finding{c, No, fmt.Sprintf(because, args...)}
}
