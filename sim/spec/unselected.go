package spec

import (
	"slices"
	"strings"

	"interleave/sim/spec/provenance"
	"interleave/txnproto"
)

// setAsideUnselected moves the spec file's parameters of the protocols that no run has to s.unselected, with one note.
// A file can thus say how each protocol is to run, and leave the choice to a flag. An invalid parameter stays in
// s.given, where it causes an error.
func (s *Spec) setAsideUnselected(runs []Run) {
	before := len(s.unselected)
	for _, key := range sortedKeys(s.given) {
		name, isParam := strings.CutPrefix(key, "param.")
		owner, short, _ := strings.Cut(name, ".")
		if !isParam || s.given[key].source != fromSpecFile || !areValidParams(owner, short, s.given[key].values) ||
			anyRun(runs, func(r *Run) bool { return r.Protocol == owner }) {
			continue
		}
		if s.unselected == nil {
			s.unselected = assignments{}
		}
		s.unselected[key] = s.given[key]
		delete(s.given, key)
	}
	if len(s.unselected) > before {
		s.notes.add(provenance.UnselectedNote(s.unselectedOwners()))
	}
}

func areValidParams(protocol, name string, values []string) bool {
	p, known := txnproto.ProtocolNamed(protocol)
	return known && p.Name == protocol && !slices.ContainsFunc(values, func(value string) bool {
		_, err := txnproto.NewParams(p.Name, p.Params, map[string]string{name: value})
		return err != nil
	})
}

// unselectedOwners names the protocols of s.unselected.
func (s *Spec) unselectedOwners() (owners []string) {
	for _, key := range sortedKeys(s.unselected) {
		owner, _, _ := strings.Cut(strings.TrimPrefix(key, "param."), ".")
		owners = append(owners, owner)
	}
	return slices.Compact(owners)
}
