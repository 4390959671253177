// Package steady decides how long a run is, and whether its values are those of a steady state.
//
// While a run lasts, [Plan] applies the stopping rule to a [Snapshot] of it, and returns the next [Step]. When the window
// has ended, [Mark] and [Finished.Assess] record in the result what suggests that it is not steady.
//
// [Of] gives a finished run, or a set of seeds, its [State]. It reads only stored fields, so it applies to the results
// of every release. Tables, figures, searches and jobs read that state, and never the fields from which it follows.
//
// A run is unstable if its backlog grows without bound, and saturated if far fewer requests complete than arrive.
// Neither is the same as overloaded, which means that most requests are late, and which a steady run can be.
package steady
