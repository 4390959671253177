package course

import (
	"slices"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// A Selection is a choice of protocols and their parameters, as the user has written it.
type Selection struct {
	// Protocols is a comma-separated list of names, or all, or empty for the input's default.
	Protocols string
	// Params have the form name=value or protocol.name=value.
	Params []string
}

// Named reports whether the user has chosen protocols, even if by the word all.
func (s Selection) Named() bool { return s.Protocols != "" }

// All reports whether the protocols are not listed individually.
func (s Selection) All() bool { return s.Protocols == "" || s.Protocols == "all" }

// Several reports whether the user has chosen more than one protocol.
func (s Selection) Several() bool { return s.Protocols == "all" || strings.Contains(s.Protocols, ",") }

// Normalize gives the protocols their registered spelling.
func (s *Selection) Normalize() {
	listed := strings.Split(s.Protocols, ",")
	for i, name := range listed {
		listed[i] = names.Protocol(name, append(ScheduleProtocols(), "all"))
	}
	s.Protocols = strings.Join(listed, ",")
}

// listed returns the names in s.Protocols.
func (s Selection) listed() []string {
	names := strings.Split(s.Protocols, ",")
	for i := range names {
		names[i] = strings.TrimSpace(names[i])
	}
	return names
}

// forTextbook returns the protocols under which a textbook schedule runs.
func (s Selection) forTextbook() ([]string, error) {
	if s.All() {
		return ScheduleProtocols(), nil
	}
	names := s.listed()
	for i, name := range names {
		if name == "all" {
			return nil, exit.Badf("protocol: %q: want either all or a list of names", s.Protocols)
		}
		if slices.Contains(names[:i], name) {
			return nil, exit.Badf("protocol: %q is listed twice", name)
		}
	}
	return names, nil
}

// forSessions returns the protocols under which SQL sessions run. By default, these are all the
// protocols that support interactive transactions.
func (s Selection) forSessions() ([]string, error) {
	if !s.All() {
		names := s.listed()
		for i, name := range names {
			if _, err := spec.ControllerNamed(name); err != nil {
				return nil, exit.Bad(err)
			}
			if slices.Contains(names[:i], name) {
				return nil, exit.Badf("protocol: %q is listed twice", name)
			}
		}
		return names, nil
	}
	return SessionProtocols(), nil
}

// paramsFor returns the parameters of each of the named protocols. A parameter without a protocol's
// name applies to all the protocols that have it.
func (s Selection) paramsFor(protocols []string) (map[string]map[string]string, error) {
	given := map[string]map[string]string{}
	for _, name := range protocols {
		given[name] = map[string]string{}
	}
	var ofPolicies []string
	for _, text := range s.Params {
		key, value, ok := strings.Cut(text, "=")
		if !ok {
			return nil, exit.Badf("param: %q: want name=value or protocol.name=value", text)
		}
		owner, short, owned := strings.Cut(key, ".")
		if owned && given[owner] == nil && policy.Named(policy.ForGranting, owner) != nil {
			ofPolicies = append(ofPolicies, text)
			continue
		}
		if owned {
			if owner = names.Protocol(owner, protocols); given[owner] == nil {
				return nil, exit.Badf("param: %q is for %s, which is not selected: want one of %s", text, owner, strings.Join(protocols, ", "))
			}
			given[owner][short] = value
			continue
		}
		taken := false
		for _, name := range protocols {
			p, known := txnproto.ProtocolNamed(name)
			isForOther := func(other string) bool {
				o, ok := txnproto.ProtocolNamed(other)
				return ok && param.QueueIsFor(o.Params, p.Params, value)
			}
			if !known || key == string(policy.ForGranting) && slices.ContainsFunc(protocols, isForOther) {
				continue
			}
			if slices.ContainsFunc(p.Params, func(d txnproto.Param) bool { return input.Choice(key, []string{d.Name}) == d.Name }) {
				given[name][key], taken = value, true
			}
		}
		if !taken {
			return nil, exit.Badf("param: no selected protocol has a parameter %q; see simulate list protocols", key)
		}
	}
	for _, text := range ofPolicies {
		if err := givePolicyParam(given, text); err != nil {
			return nil, err
		}
	}
	return given, nil
}

// givePolicyParam adds POLICY.NAME=VALUE to the parameters of each protocol that selects that granting policy.
func givePolicyParam(given map[string]map[string]string, text string) error {
	key, value, _ := strings.Cut(text, "=")
	owner, name, _ := strings.Cut(key, ".")
	defs := policy.Named(policy.ForGranting, owner).Params
	if _, err := txnproto.NewParams(owner, defs, map[string]string{name: value}); err != nil {
		return exit.Badf("param: %v", err)
	}
	taken := false
	for _, params := range given { // order: each protocol has its own map
		if strings.EqualFold(params[string(policy.ForGranting)], owner) {
			params[owner+"."+input.Choice(name, param.Names(defs))], taken = value, true
		}
	}
	if !taken {
		return exit.Badf("param: %q is for a granting policy that is not selected: want queue=%s too", text, owner)
	}
	return nil
}
