// Package runtext describes individual runs: their names, shared settings, failures, notes, starvation
// and availability. The summary, the detailed tables and the HTML report share this text.
//
// A [Writer] names each run by the settings that vary in its set. Nothing here ranks runs; see package
// ranktext for that.
package runtext
