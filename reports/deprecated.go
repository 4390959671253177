package reports

// String returns the comparison as text of the default width.
//
// Deprecated: Use [Changes.Text].
func (c *Changes) String() string { return c.Text(Width) }
