// Package live reads and writes the links of the web UI, and grades the exercises in them. The command line and the web
// UI both use it, so a link means the same runs in both.
package live
