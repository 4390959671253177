package schedule

// Verdict is the 0.1 name of [Classification.Finding].
//
// Deprecated: Use [Classification.Finding].
func (c *Classification) Verdict(class Class) Finding { return c.Finding(class) }
