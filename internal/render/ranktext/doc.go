// Package ranktext puts a rank.Comparison into words: the headline, crossovers, overheads, upper bounds,
// and the labels of configurations and values. The summary, the detailed tables and the HTML report
// share this text.
//
// Package rank makes the statistical tests; this package only chooses what to mention. Sentences are
// not wrapped, and have names in backquotes.
package ranktext
