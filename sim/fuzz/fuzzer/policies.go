package fuzzer

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/param"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/policy"
)

// policyOdds: one case in this many draws an admission order, an attempt timeout or a backoff factor.
const policyOdds = 4

// drawPolicies draws the clients' policies. It uses a stream of its own, so the rest of a case does not depend on it.
func (d *drawer) drawPolicies() {
	d.random = d.c.seed.Stream("fuzz policies")
	if d.Policy != "" || intn(d.random, policyOdds) == 0 {
		d.draw("backoff-factor", "", sometimes("1.1 1.4 3 10").withChance(0.3))
		d.drawAdmission()
		if intn(d.random, 2) == 0 {
			d.drawAttemptTimeout()
		}
	}
	for _, p := range d.run.Policies().Selected() {
		for _, declared := range p.Params {
			name := p.Name + "." + declared.Name
			if d.Params[name] == "" && d.Params[declared.Name] == "" {
				d.draw("param", name+"=", ruleOfParam(declared, nil))
			}
		}
	}
}

// drawAdmission draws an order, and something for it to decide.
func (d *drawer) drawAdmission() {
	if _, pinned := d.c.get("admission-order"); !pinned {
		d.draw("admission-order", "", sometimes("lifo priority").withChance(0.7))
	}
	if !d.run.Changes("admission-order") {
		return
	}
	limits := sometimes("1 2 2 3 4")
	if d.ordinary {
		limits = ordinaryRules["mpl"]
	}
	d.draw("mpl", "", limits.withChance(0.7).forThisKind())
	// A protocol that has priorities starves the lower classes of locks by design.
	if w, err := d.run.Traffic().NewWorkload(); err == nil && len(w.Classes()) > 1 && !txnproto.MustProtocol(d.run.Protocol).Priorities {
		d.adopt(d.c.with(setting{name: "priority", value: pick(d.random, w.Classes()) + "=1"}))
	}
}

// drawAttemptTimeout also limits the attempts, since a request that needs longer than the timeout would never end.
func (d *drawer) drawAttemptTimeout() {
	timeout := d.drawTimeLimit()
	d.adopt(d.c.with(setting{name: "attempt-timeout", value: timeout}).with(setting{"max-attempts", pick(d.random, []string{"2", "3", "10"}), true}))
}

// pinPolicy selects Space.Policy for the clients' decisions. withPolicy has selected it for granting.
func (d *drawer) pinPolicy() {
	for _, decision := range []policy.Decision{policy.ForRetry, policy.ForAdmission} {
		if policy.Named(decision, d.Policy) != nil {
			d.c = d.c.with(setting{string(decision), d.Policy, true})
		}
	}
}

// withPolicy checks Space.Policy. For a granting policy, it keeps only the protocols that can use one.
func (s Space) withPolicy() (Space, error) {
	var known []string
	for _, p := range policies.All() {
		known = append(known, p.Name)
	}
	if s.Policy != "" && !slices.Contains(known, s.Policy) {
		return s, fmt.Errorf("policy: %q is unknown: want one of %s", s.Policy, strings.Join(slices.Compact(slices.Sorted(slices.Values(known))), ", "))
	}
	if policy.Named(policy.ForGranting, s.Policy) == nil {
		return s, nil
	}
	granting := slices.DeleteFunc(slices.Clone(s.Protocols), func(name string) bool {
		p, err := spec.ProtocolNamed(name)
		return err == nil && !slices.ContainsFunc(p.Params, param.SelectsGranting)
	})
	if len(granting) == 0 {
		return s, fmt.Errorf("policy: %s does not apply to %s: want a protocol with a granting policy, such as 2pl", s.Policy, strings.Join(s.Protocols, ", "))
	}
	params := map[string]string{string(policy.ForGranting): s.Policy}
	maps.Copy(params, s.Params)
	s.Protocols, s.Params = granting, params
	return s, nil
}
