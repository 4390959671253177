package policies

import (
	"slices"

	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// Selection names the policies of a run. Its zero value retries immediately, and admits in order.
type Selection struct {
	Retry, Admission string
	Protocol         string            // whose parameters select the granting policy
	Params           map[string]string // of the protocol and the policies
	Backoff          policy.Backoff
	FreshKeys        bool // a retry draws new keys, of which there are no hints
}

// All returns every registered policy once.
func All() []*policy.Policy {
	return distinct(slices.Concat(policy.All(policy.ForRetry), policy.All(policy.ForAdmission), policy.All(policy.ForGranting))...)
}

// Names returns those of the policies for a decision.
func Names(d policy.Decision) (names []string) {
	for _, p := range policy.All(d) {
		names = append(names, p.Name)
	}
	return names
}

func distinct(policies ...*policy.Policy) (all []*policy.Policy) {
	for _, p := range policies {
		if p != nil && !slices.Contains(all, p) {
			all = append(all, p)
		}
	}
	return all
}

func (s Selection) granting() *policy.Policy {
	if p, ok := txnproto.ProtocolNamed(s.Protocol); ok {
		return grantingOf(p, s.Params)
	}
	return nil
}

// Selected returns each of the run's policies once.
func (s Selection) Selected() []*policy.Policy {
	return distinct(policy.Named(policy.ForRetry, s.Retry), policy.Named(policy.ForAdmission, s.Admission), s.granting())
}

// CheckParams validates the parameters of the policies.
func (s Selection) CheckParams() error {
	for _, p := range s.Selected() {
		if _, err := ParamsOf(p, s.Params); err != nil {
			return err
		}
	}
	return nil
}

// Extensions returns the parts of the run that other modules have registered. get returns the value of a setting.
func (s Selection) Extensions(get func(setting string) string) []registry.Extension {
	return registry.Selected(func(kind string) string {
		if p := s.granting(); p != nil && kind == string(registry.Granting) {
			return p.Name
		}
		return get(kind)
	})
}

// Owners returns the protocol, and then those of the policies that have parameters.
func (s Selection) Owners() (owners []Owner) {
	if p, ok := txnproto.ProtocolNamed(s.Protocol); ok {
		owners = append(owners, Owner{p.Name, p.Params})
	}
	return append(owners, OwnersAmong(s.Selected())...)
}

// OwnParams returns those of Params that one of Owners declares, under their full names, or nil. A name without its owner
// applies to each that declares it, unless the full name is given too.
func (s Selection) OwnParams() (own map[string]string) {
	if len(s.Params) == 0 {
		return nil
	}
	for _, o := range s.Owners() {
		for _, d := range o.Params {
			full := o.Name + "." + d.Name
			for _, key := range []string{d.Name, full} {
				if value, given := s.Params[key]; given {
					if own == nil {
						own = map[string]string{}
					}
					own[full] = value
				}
			}
		}
	}
	return own
}
