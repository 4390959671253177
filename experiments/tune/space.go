package tune

import (
	"fmt"
	"slices"
	"strings"

	"interleave/experiments/internal/racing"
	"interleave/internal/base/message"
	"interleave/internal/base/parts"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// space is the configurations of one protocol on one workload.
type space struct {
	racing.Space
	base     spec.Run  // untuned
	settings []setting // by dimension
	fixed    []setting // given by the user and in effect in base
	valid    map[string]bool
	// raisesMax says that a longer backoff raises backoff-max, because the spec does not give the limit.
	raisesMax bool
}

// newSpace returns the space around base: of the settings that vary names or, without any, of all
// that the spec leaves open.
func newSpace(s *spec.Spec, base spec.Run, vary variations) (*space, error) {
	sp := &space{base: base, valid: map[string]bool{}}
	all := slices.Concat(clientSettings(base.Clients), paramSettings(txnproto.MustProtocol(base.Protocol)), partSettings(), policySettings(&base))
	for _, one := range all {
		asked, named := vary[one.fullName(base.Protocol)]
		_, given := base.Param[one.fullName(base.Protocol)]
		if !one.param {
			given = s.GivenFor(&base, one.name)
		}
		switch {
		case given && named:
			return nil, message.ErrorIn("vary", "%s is also given a value, which fixes it: want only one of them", one.name)
		case given && one.activeIn(&base):
			sp.fixed = append(sp.fixed, one)
		case given:
		case !one.param && parts.Is(one.name):
			if named || len(vary) == 0 { // a protocol that allows no alternative keeps its default
				one.values = usableParts(&base, one.name, asked.values(one.values))
				sp.addUnlessWeaker(one, named)
			}
		case sp.selectsIsolation(&one):
			if named {
				return nil, message.ErrorIn("vary", "%s changes the isolation that %s guarantees: want %v, for a search of each",
					one.name, base.Protocol, message.SettingValue("param", one.name+"=VALUES"))
			}
		case named:
			if err := sp.addChosen(one, asked); err != nil {
				return nil, err
			}
		case len(vary) == 0 && !one.onRequest:
			sp.addUnlessWeaker(one, false)
		}
	}
	if err := sp.dropInactive(len(vary) > 0); err != nil {
		return nil, err
	}
	for _, one := range sp.settings {
		usual := slices.Index(one.values, valueIn(&base, one.name, one.param))
		sp.Dimensions = append(sp.Dimensions, racing.Dimension{Size: len(one.values), Default: usual, Ordered: one.ordered, Weight: one.weight})
	}
	sp.Normalize = sp.normalize
	return sp, sp.checkBackoff(vary["backoff"].listed, s.GivenFor(&base, "backoff-max"))
}

// checkBackoff refuses a listed backoff that no configuration could use, unless the limit in its way is only the default.
func (sp *space) checkBackoff(listed []string, maxGiven bool) error {
	choices := func(name string) []string {
		if at := slices.IndexFunc(sp.settings, func(s setting) bool { return s.name == name && !s.param }); at >= 0 {
			return sp.settings[at].values
		}
		return []string{sp.base.Get(name)}
	}
	if slices.Contains(choices("retry"), "fixed") {
		return nil
	}
	limits := choices("backoff-max")
	for _, v := range listed {
		if !slices.ContainsFunc(limits, func(limit string) bool { return magnitude(v) <= magnitude(limit) }) {
			if !maxGiven && slices.Equal(limits, []string{sp.base.Get("backoff-max")}) {
				sp.raisesMax = true
				return nil
			}
			return message.ErrorIn("vary", "backoff %s exceeds backoff-max %s: want a shorter backoff, or a longer %v",
				v, strings.Join(limits, ","), message.Setting("backoff-max"))
		}
	}
	return nil
}

// add adds a setting that has an alternative to its default, and reports whether it has one.
func (sp *space) add(one setting) bool {
	if one.include(valueIn(&sp.base, one.name, one.param)); len(one.values) < 2 {
		return false
	}
	sp.settings = append(sp.settings, one)
	return true
}

// addUnlessWeaker is add without the values that weaken a guarantee, unless --vary has named the setting.
func (sp *space) addUnlessWeaker(one setting, named bool) {
	one.values = slices.DeleteFunc(slices.Clone(one.values), func(v string) bool {
		r := sp.base.Clone()
		return !named && one.set(&r, v) == nil && spec.GuaranteesLess(&r, &sp.base)
	})
	sp.add(one)
}

func (sp *space) addChosen(one setting, asked variation) error {
	one.values = asked.values(one.values)
	for _, value := range one.values {
		r := sp.base.Clone()
		if err := one.set(&r, value); err != nil {
			return message.ErrorIn("vary", "%w", err)
		}
		if _, err := r.Design().Params(); err != nil {
			return message.ErrorIn("vary", "%w", err)
		}
		if err := r.Policies().CheckParams(); err != nil {
			return message.ErrorIn("vary", "%w", err)
		}
		if asked.listed != nil && !sp.keepsIsolation(&one, value) {
			return message.ErrorIn("vary", "%s=%s changes the isolation that %s guarantees: want %v, for a search of its own",
				one.name, value, r.Protocol, message.SettingValue("param", one.name+"="+value))
		}
	}
	if one.name == "mpl" && !one.param { // a limit that no client ever meets is no limit
		one.values = slices.DeleteFunc(slices.Clone(one.values), func(v string) bool { return magnitude(v) >= float64(sp.base.Clients) })
	}
	if one.weight = 1; !sp.add(one) {
		return message.ErrorIn("vary", "%s has no other value to try under %s: want %[1]s=VALUES that differ in effect from the default", one.name, sp.base.Protocol)
	}
	return nil
}

// selectsIsolation reports whether any usual value of a parameter changes the declared level. Then
// none may vary: a declared level is only a lower bound, so two values can share it and still
// allow different anomalies, as MySQL's repeatable read and read committed do.
func (sp *space) selectsIsolation(one *setting) bool {
	return one.param && slices.ContainsFunc(one.values, func(v string) bool {
		r := sp.base.Clone()
		return one.set(&r, v) == nil && r.Design().Guarantees() != nil && !sp.keepsIsolation(one, v)
	})
}

func (sp *space) keepsIsolation(one *setting, value string) bool {
	r := sp.base.Clone()
	return one.set(&r, value) == nil && slices.Equal(r.Design().Guarantees(), sp.base.Design().Guarantees())
}

// dropInactive removes the settings that have an effect in no configuration, or refuses them.
func (sp *space) dropInactive(refuse bool) error {
	var kept []setting
	for _, one := range sp.settings {
		switch {
		case one.activeIn(&sp.base), slices.ContainsFunc(sp.settings, func(o setting) bool {
			return o.name == one.dependsOn && o.param == one.param && slices.ContainsFunc(o.values, one.enabledBy)
		}):
			kept = append(kept, one)
		case refuse:
			return message.ErrorIn("vary", "%s has no effect with %s %s: want another %[2]s, or vary it too", one.name, one.dependsOn, valueIn(&sp.base, one.dependsOn, one.param))
		}
	}
	sp.settings = kept
	return nil
}

// run returns the configuration at p.
func (sp *space) run(p racing.Point) spec.Run {
	r := sp.base.Clone()
	for _, i := range sp.Changed(p) {
		if err := sp.settings[i].set(&r, sp.settings[i].values[p[i]]); err != nil {
			panic("tune: a checked value was refused: " + err.Error())
		}
	}
	if sp.raisesMax {
		r.BackoffMax = max(r.BackoffMax, r.Backoff)
	}
	return r
}

// normalize implements racing.Space.Normalize. Values that are safe alone may weaken isolation
// together, so each combination is checked again.
func (sp *space) normalize(p racing.Point) bool {
	r := sp.run(p)
	for i := range sp.settings {
		if !sp.settings[i].activeIn(&r) {
			p[i] = sp.Dimensions[i].Default
		}
	}
	key := fmt.Sprint(p)
	valid, known := sp.valid[key]
	if !known {
		r = sp.run(p)
		valid = !slices.ContainsFunc(sp.fixed, func(one setting) bool { return !one.activeIn(&r) }) &&
			slices.Equal(r.Design().Guarantees(), sp.base.Design().Guarantees()) && r.Validate() == nil
		sp.valid[key] = valid
	}
	return valid
}
