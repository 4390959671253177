// Package summary writes the short report with which a command ends: the ranking on one screen, the
// tables of an experiment, the limits found by --until, the outcome of --require, and the table of fixes.
//
// [Write] chooses the most detailed layout that fits: bars, a table over one swept setting, or a grid over several.
// [Answer] returns the same findings for the first screen of the HTML report and the web UI, and [Maps] the
// grids that they draw as maps.
package summary
