package reports

// VerdictUnrepeatable marks a run that goroutine preemption may have disturbed.
//
// Deprecated: It occurs only in results stored by 0.1.
const VerdictUnrepeatable Verdict = "unrepeatable"

// String returns the comparison as text of the default width.
//
// Deprecated: Use [Changes.Text].
func (c *Changes) String() string { return c.Text(Width) }
