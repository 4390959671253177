package names

import (
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
)

// TestbedProtocols lists the names that DBx1000, Deneva and their forks have for protocols, where they differ
// from the simulator's by more than letter case.
var TestbedProtocols = []Alias{
	{"2pl", "DL_DETECT"},
	{"2pl-nowait", "NO_WAIT"},
	{"2pl-waitdie", "WAIT_DIE"},
	{"2pl-woundwait", "WOUND_WAIT"},
	{"to", "TIMESTAMP"},
	{"mvto", "MVCC"},
	{"polaris", "SILO_PRIO"},
}

// Protocol returns the known protocol that name refers to, also as a testbed's or textbook's name or as a loaded file, or
// else name. Letter case does not matter, except in MVCC: in lower case it is the general term, which covers several
// protocols.
func Protocol(name string, known []string) string {
	if choice := input.Choice(name, known); slices.Contains(known, choice) {
		return choice
	}
	if f := protofile.Find(strings.TrimSpace(name)); f != nil {
		return f.Name
	}
	typed := strings.ReplaceAll(strings.TrimSpace(name), "-", "_")
	for _, a := range TestbedProtocols {
		if typed == a.Alias || a.Alias != "MVCC" && strings.EqualFold(typed, a.Alias) {
			return a.Name
		}
	}
	for _, p := range TextbookProtocols {
		if slices.Contains(p.Aliases, input.Choice(name, p.Aliases)) {
			return p.Name
		}
	}
	return name
}
