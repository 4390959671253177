package spec

import (
	"slices"
	"strings"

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
		s.notes.add(s.unselectedNote(nil)[0])
	}
}

// unselectedNote returns the note on s.unselected, without the given protocols. It returns nil if no other remains.
func (s *Spec) unselectedNote(except []string) []string {
	var owners []string
	for _, key := range sortedKeys(s.unselected) {
		if owner, _, _ := strings.Cut(strings.TrimPrefix(key, "param."), "."); !slices.Contains(except, owner) {
			owners = append(owners, owner)
		}
	}
	if owners == nil {
		return nil
	}
	return []string{"ignoring the spec file's parameters of protocols that are not selected: " + strings.Join(slices.Compact(owners), ", ")}
}

// NotesAmong returns Notes for one of several expansions of a spec file, which together select the given protocols.
func (s *Spec) NotesAmong(protocols []string) []string {
	own := s.unselectedNote(nil)
	others := slices.DeleteFunc(s.Notes(), func(note string) bool { return slices.Contains(own, note) })
	return append(others, s.unselectedNote(protocols)...)
}

func areValidParams(protocol, name string, values []string) bool {
	p, known := txnproto.ProtocolNamed(protocol)
	return known && p.Name == protocol && !slices.ContainsFunc(values, func(value string) bool {
		_, err := txnproto.NewParams(p.Name, p.Params, map[string]string{name: value})
		return err != nil
	})
}
