package schedule

// Answer is the 0.1 name of [Truth].
//
// Deprecated: Use [Truth].
type Answer = Truth

// Verdict is the 0.1 name of [Finding].
//
// Deprecated: Use [Finding].
type Verdict = Finding
