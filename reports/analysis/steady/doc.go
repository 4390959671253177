// Package steady decides how long a run is, and whether its values are those of a steady state.
//
// While a run lasts, [Plan] applies the stopping rule to a [Snapshot] of it, and returns the next [Step]. When the window
// has ended, [Mark] and [Finished.Assess] record the evidence that it is not steady.
//
// [Of] combines the outcomes of a set of seeds into its [State], which tables, figures, searches and jobs read.
package steady
