// Package rank decides which protocol is best, and whether its lead is statistically significant.
//
// [Compare] arranges results in two levels:
//
//	Comparison      all runs, ranked by one metric
//	Configuration   one combination of the values of the swept settings
//	Variant         a protocol with one choice of parts and parameters, over all seeds
//
// A part is a setting that, like the protocol, selects a component of the transaction system, such as its commit
// protocol. Variants are compared only within a configuration, and serializable ones only with each other. A
// variant is not ranked if a run collapsed (it stopped making progress or had a growing backlog) or failed, if the
// metric is undefined, or if the variant guarantees no isolation. Too little data excludes no variant, and so makes no
// rival the winner; see [Variant.MayCatchUp].
//
// There is one test, [Variant.Beats], and everything else derives from it:
//
//	Variant.Beats ─┬─► Standing of a configuration ─┬─► the marks of a table, and the Verdict of a map's cell
//	               │                                └─► Conclusion ─► the one sentence
//	               ├─► Pair that a search has chosen
//	               └─► Crossover of two variants
//
// If a limit or a timeout is swept, a [Choice] compares the rows at their own best values.
//
// A standing and a pair have an outcome and caveats. A variant that did other work than a rival cannot beat it.
//
// A lead must be statistically significant, and not negligible. The test is paired by seed if there are several seeds,
// and otherwise uses the runs' own confidence intervals. If several settings are swept, the configurations share one error
// rate; see family.go, and sequential.go for automatic seeds. docs/concepts/statistics.md describes the tests.
//
// The package also finds main overheads and the recommended fix. It returns typed values, and no text except the names
// of variants; package ranktext puts them into words.
package rank
