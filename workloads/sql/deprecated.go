package sql

// Type was the type of a column.
//
// Deprecated: no function takes or returns a Type.
type Type struct{}
