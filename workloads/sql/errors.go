package sql

import (
	"interleave/workloads/sql/internal/diag"
)

// Error is the error of a statement. It has the fields Code, Text and At, which is an offset in the
// statement's text, or -1. Its method Retry reports whether the transaction may succeed if it is retried.
type Error = diag.Error

// The codes of the errors that come from the simulator, and not from the SQL. Package diag has all codes.
const (
	NotSupported  = diag.NotSupported  // 0A000
	SyntaxError   = diag.SyntaxError   // 42601
	TooLarge      = diag.TooLarge      // 54000
	LimitExceeded = diag.LimitExceeded // 53400; a resource limit of the simulator
)
