// Package vary defines how a command names the settings and parameters that it varies, as in
//
//	--vary fsync,clients --vary theta=0.5..0.9:0.1 --vary 2pl.victim=youngest,oldest
//
// Commands use it through search.Scope, and programs through spec.Spec.AlternativesTo.
package vary

import (
	"errors"
	"fmt"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
)

// Item is one setting or parameter to vary, as the user wrote it.
type Item struct {
	Name   string
	Values string // a list or a range, or "" to let the command choose the values
}

// Parse returns the items of arguments that have the form NAME,NAME or NAME=VALUES.
func Parse(args []string) ([]Item, error) {
	var items []Item
	for _, arg := range args {
		list, values, hasValues := strings.Cut(input.Unquote(arg), "=")
		if hasValues && (values == "" || strings.Contains(list, ",")) {
			return nil, fmt.Errorf("%q is not allowed: want NAME,NAME or NAME=VALUES; repeat the flag for more", arg)
		}
		for name := range strings.SplitSeq(list, ",") {
			items = append(items, Item{strings.TrimSpace(name), values})
		}
	}
	return items, nil
}

// ErrUnknown is wrapped by the error of Match.
var ErrUnknown = errors.New("is unknown")

// Match returns the entries of known that name refers to, in order. In known, a protocol's parameter is written as
// PROTOCOL.NAME, and NAME alone refers to it under every protocol. If nothing matches, the error suggests the nearest
// entry.
func Match(name string, known []string) ([]string, error) {
	spelled := input.Choice(names.Resolve(name), known)
	var matches []string
	for _, full := range known {
		_, short, isParam := strings.Cut(full, ".")
		if full == spelled || isParam && (short == name || short == spelled) {
			matches = append(matches, full)
		}
	}
	if matches == nil {
		return nil, fmt.Errorf("%q %w%s", name, ErrUnknown, names.Suggestion(name, names.AllShown(known)))
	}
	return matches, nil
}
