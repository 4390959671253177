// Package ranktext puts a rank.Comparison into words: conclusions, overheads, upper bounds, and the labels of
// configurations and values. The summary, the detailed tables, the HTML report and the web UI share this text.
//
// Package rank makes the statistical tests; this package only chooses what to mention. Sentences are
// not wrapped, and have registered names in backquotes.
package ranktext
