package note

// Severity says how much a note or any other finding matters.
type Severity int

// The severities.
const (
	SeverityDetail   Severity = iota // another finding already says as much
	SeverityInfo                     // it describes the runs, and does not change the answer
	SeverityWarning                  // it qualifies the answer
	SeverityCritical                 // it invalidates the answer, and belongs in the headline
)

// String returns the severity's name in JSON.
func (s Severity) String() string { return [...]string{"detail", "info", "warning", "critical"}[s] }

// SeverityOf returns the severity that a note has by itself. A departure from a published design matters only where it can change
// a ranking.
func SeverityOf(n Note) Severity {
	switch {
	case n.Kind == NothingCommitted, n.Kind == Undercharged, n.Kind == HotSetStatic, n.Kind == WaitClauseIgnored, n.Kind == PrioritiesIgnored:
		return SeverityCritical
	case n.Kind == DesignDeparture, n.Kind == LibraryRuns:
		return SeverityInfo
	default:
		return SeverityWarning
	}
}
