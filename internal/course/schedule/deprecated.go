package schedule

// Answer is the 0.1 name of [Truth].
//
// Deprecated: Use [Truth].
type Answer = Truth

// Verdict is the 0.1 name of [Finding].
//
// Deprecated: Use [Finding].
type Verdict = Finding

// Verdict is the 0.1 name of [Classification.Finding].
//
// Deprecated: Use [Classification.Finding].
func (c *Classification) Verdict(class Class) Verdict { return c.Finding(class) }
