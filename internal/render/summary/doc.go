// Package summary writes the short report with which a command ends: the ranking on one screen, the
// tables of an experiment, the limits found by --until, the outcome of --require, and the table of fixes.
//
// [Write] chooses the most detailed layout that fits: bars, a table over one swept setting, a grid over
// two, or counts. To stay within the screen, it shortens the remarks and then the sentences above the table,
// but never the conclusion or the description of a failure.
package summary
