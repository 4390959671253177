// Package runset relates the runs of a sweep to each other: which settings vary among them, which runs
// differ only in their seeds, and what their means over seeds are.
//
// It works from the results alone, so it applies equally to new runs and to stored ones. It does not
// modify them. Groups and settings are returned in order of first appearance.
package runset
