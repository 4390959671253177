// Package regress tests new results against a baseline, and runs against fixed thresholds.
//
// [Compare] pairs the runs of the two sides (the old and the new results), estimates the [Change] of each
// metric, and tests all changes as one family with Holm's correction. Its [Report] has only typed values;
// package changes puts them into words. The documentation of package reports describes the tests, and
// docs/reference/experiments.md the rules.
//
// metrics.go and groups.go list the metrics that are tested. doubt.go decides whether a loss that is not confirmed may pass,
// and likeness.go what the caveats of the two sides mean for the verdict.
package regress
