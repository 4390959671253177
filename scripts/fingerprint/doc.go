// Package fingerprint detects that the simulator's results have changed since the published evidence was last checked.
//
// Its test simulates about 100 short runs, and compares their results with testdata/current.txt, which
// scripts/regenerate rewrites. A passing scripts/check-all copies that file to testdata/checked.txt. While the two
// differ, the summary of the checks says so, and scripts/release refuses to build.
//
// The runs are derived from the registries, so a new protocol, workload or kind of fault adds its own. The fingerprint
// does not cover the code that compares or searches several runs.
package fingerprint
