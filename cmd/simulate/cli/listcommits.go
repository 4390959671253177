package cli

import (
	"errors"
	"io"
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/registry"
	"interleave/sim/spec"
	"interleave/txnproto"
	atomiccommit "interleave/txnproto/commit"
)

func commitItems() []item {
	var items []item
	for _, p := range atomiccommit.Protocols() {
		items = append(items, item{name: p.Name, help: p.Help, details: func(w io.Writer) {
			if p.Source != "" {
				describe(w, "%s: ", "source", p.Source)
			}
			writePackage(w, registry.Commit, p.Name)
			for _, text := range refusalsOf(p) {
				describe(w, "%s: ", "refuses", text)
			}
		}})
	}
	return items
}

// refusalsOf lists the protocols that, with default settings, are incompatible with the commit protocol c. They
// are grouped by reason.
func refusalsOf(c *atomiccommit.Protocol) []string {
	var reasons, texts []string
	protocols := map[string][]string{}
	for _, p := range txnproto.Protocols() {
		var e *parts.IncompatibleError
		r, err := spec.DefaultRun(p.Name)
		if r.Commit = c.Name; err != nil || !errors.As(r.Validate(), &e) {
			continue
		}
		if !slices.Contains(reasons, e.Reason) {
			reasons = append(reasons, e.Reason)
		}
		protocols[e.Reason] = append(protocols[e.Reason], p.Name)
	}
	for _, reason := range reasons {
		texts = append(texts, strings.Join(protocols[reason], ", ")+" ("+reason+")")
	}
	return texts
}
