package tune

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/param"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/policy"
)

// setting is a dimension of the search space: a client setting, a part of the system such as the
// commit protocol, or a parameter of the protocol.
type setting struct {
	name    string // of the flag, of a protocol's parameter without the protocol, or POLICY.NAME
	param   bool   // it is a parameter of the protocol or of a policy
	values  []string
	ordered bool // the values are sorted by magnitude
	weight  float64
	// onRequest is set if the setting varies only when --vary names it.
	onRequest bool
	// If dependsOn is not empty, the setting has an effect only while enabledBy accepts the value of
	// the setting with that name.
	dependsOn string
	enabledBy func(value string) bool
}

// fullName returns the name of the setting, or PROTOCOL.NAME for a parameter.
func (s *setting) fullName(protocol string) string {
	if s.param && !strings.Contains(s.name, ".") {
		return protocol + "." + s.name
	}
	return s.name
}

func oneOf(values ...string) func(string) bool {
	return func(v string) bool { return slices.Contains(values, v) }
}

func retryReads(setting string) func(retry string) bool {
	return func(retry string) bool {
		return slices.Contains(policy.Named(policy.ForRetry, retry).Settings, setting)
	}
}

// clientSettings returns the settings that every protocol has. The other retry settings change the
// workload: max-attempts drops requests and fresh-keys replaces them.
func clientSettings(clients int) []setting {
	var limits []string
	for power := 1; power < clients; power *= 2 {
		limits = append(limits, strconv.Itoa(power))
		if between := power * 3 / 2; power > 1 && between < clients {
			limits = append(limits, strconv.Itoa(between))
		}
	}
	return []setting{
		{name: "mpl", values: append(limits, "0"), ordered: true, weight: 1},
		{name: "mpl-keep", values: []string{"false", "true"}, weight: 1, dependsOn: "mpl", enabledBy: func(v string) bool { return v != "0" }},
		{name: "retry", values: client.RetryPolicyNames, weight: 0.8},
		{
			name: "backoff", values: strings.Fields("100µs 300µs 1ms 3ms 10ms 30ms 100ms"), ordered: true, weight: 1,
			dependsOn: "retry", enabledBy: retryReads("backoff"),
		},
		{
			name: "backoff-max", values: strings.Fields("1ms 3ms 10ms 30ms 100ms 300ms 1s"), ordered: true, weight: 1,
			dependsOn: "retry", enabledBy: retryReads("backoff-max"),
		},
		{name: "jitter", values: []string{"0", "0.5", "1"}, ordered: true, weight: 0.3, dependsOn: "retry", enabledBy: retryReads("jitter")},
		{
			name: "backoff-factor", values: strings.Fields("1.1 1.4 2 3 5 10"), ordered: true, onRequest: true,
			dependsOn: "retry", enabledBy: retryReads("backoff-factor"),
		},
		{name: "attempt-timeout", values: strings.Fields("3ms 10ms 30ms 100ms 300ms 1s 3s"), ordered: true, onRequest: true},
		{name: "admission-order", values: policies.Names(policy.ForAdmission), onRequest: true},
	}
}

// paramSettings derives a setting from each parameter of a protocol.
func paramSettings(p *txnproto.Protocol) []setting {
	var all []setting
	varied := len(slices.DeleteFunc(slices.Clone(p.Params), variedOnRequest))
	for _, d := range p.Params {
		// The weights of a protocol's parameters add up to at most that of three client settings.
		s := setting{name: d.Name, param: true, ordered: numeric(d), weight: min(1, 3/float64(varied)), onRequest: variedOnRequest(d)}
		for _, v := range candidates(d) {
			if _, err := param.Accept(d, v); err == nil && !excluded(d, v) {
				s.values = append(s.values, d.Canonical(v))
			}
		}
		switch c := d.Requires; {
		case c.Above:
			s.dependsOn, s.enabledBy = c.Param, func(v string) bool { return magnitude(v) > magnitude(c.Value) }
		case c.Param != "":
			s.dependsOn, s.enabledBy = c.Param, oneOf(c.Value)
		}
		all = append(all, s)
	}
	return all
}

// variedOnRequest reports whether a parameter is tuned only if --vary names it. The wake-up time of postgres belongs to the
// machine, and is no setting of the server.
func variedOnRequest(d txnproto.Param) bool {
	return param.SelectsGranting(d) || d.Name == "wakeup-time"
}

// policySettings derives a setting from each parameter of a run's policies.
func policySettings(r *spec.Run) (all []setting) {
	for _, p := range r.Policies().Selected() {
		for _, s := range paramSettings(&txnproto.Protocol{Params: p.Params}) {
			s.name = p.Name + "." + s.name
			if s.dependsOn != "" {
				s.dependsOn = p.Name + "." + s.dependsOn
			}
			all = append(all, s)
		}
	}
	return all
}

// excluded reports whether a value is tried only if --vary lists it. This
// covers detect=off, which would win whenever a run happens to have no deadlock, and the
// parameter server, which selects a different product.
func excluded(d txnproto.Param, value string) bool {
	return d.Name == "detect" && value == "off" || d.Name == "server"
}

func numeric(d txnproto.Param) bool {
	return d.Kind == txnproto.ParamInt || d.Kind == txnproto.ParamFloat || d.Kind == txnproto.ParamDuration
}

// candidates returns the values to try for a parameter. Some may be out of its bounds.
func candidates(d txnproto.Param) []string {
	var values []string
	switch d.Kind {
	case txnproto.ParamChoice:
		return param.Choices(d)
	case txnproto.ParamBool:
		return []string{"false", "true"}
	case txnproto.ParamString:
		return nil
	case txnproto.ParamDuration:
		if byDefault := magnitude(d.Default); byDefault > 0 && byDefault < float64(time.Millisecond) {
			for _, factor := range []float64{0.1, 0.3, 3, 10} {
				values = append(values, time.Duration(byDefault*factor).String())
			}
		}
		return append(values, strings.Fields("100µs 300µs 1ms 3ms 10ms 30ms 100ms 300ms 1s")...)
	case txnproto.ParamInt, txnproto.ParamFloat:
		for _, x := range numbersAround(magnitude(d.Default), d.Min, d.Max) {
			if d.Kind == txnproto.ParamInt {
				x = math.Round(x)
			}
			values = append(values, strconv.FormatFloat(x, 'f', -1, 64))
		}
		return values
	default:
		panic("tune: unknown parameter kind")
	}
}

// numbersAround divides a narrow range evenly, and otherwise scales the default.
func numbersAround(byDefault, lower, upper float64) []float64 {
	var numbers []float64
	switch {
	case upper > lower && upper-lower <= 8*max(byDefault, 1):
		for i := range 9 {
			numbers = append(numbers, lower+(upper-lower)*float64(i)/8)
		}
	case byDefault == 0:
		numbers = []float64{1, 4, 16, 64, 256, 1024}
	default:
		for _, factor := range []float64{1.0 / 16, 0.25, 0.5, 2, 4, 16} {
			numbers = append(numbers, byDefault*factor)
		}
	}
	return numbers
}

// magnitude parses a number, or a duration in nanoseconds.
func magnitude(value string) float64 {
	if d, err := time.ParseDuration(value); err == nil {
		return float64(d)
	}
	x, _ := strconv.ParseFloat(value, 64)
	return x
}

// include adds the value of the untuned run and removes duplicates. It sorts an ordered setting.
func (s *setting) include(byDefault string) {
	var values []string
	for _, v := range append(slices.Clone(s.values), byDefault) {
		if !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	if s.values = values; !s.ordered {
		return
	}
	position := func(v string) float64 {
		if x := magnitude(v); x != 0 || v != byDefault {
			return x
		}
		return math.Inf(1) // a default of zero means no limit
	}
	slices.SortStableFunc(s.values, func(a, b string) int { return cmp.Compare(position(a), position(b)) })
}

// valueIn returns the value of a client setting or of a parameter of the run's protocol or policies.
func valueIn(r *spec.Run, name string, isParam bool) string {
	if !isParam {
		return r.Get(name)
	}
	if full, d := policies.FindParam(r.Policies().Owners(), name); d != nil {
		return d.Canonical(cmp.Or(r.Param[full], d.Default))
	}
	return ""
}

func (s *setting) set(r *spec.Run, value string) error {
	if !s.param {
		return r.Set(s.name, value)
	}
	if r.Param == nil {
		r.Param = map[string]string{}
	}
	r.Param[s.fullName(r.Protocol)] = value
	return nil
}

// activeIn reports whether the setting has an effect in a run.
func (s *setting) activeIn(r *spec.Run) bool {
	return s.dependsOn == "" || s.enabledBy(valueIn(r, s.dependsOn, s.param))
}
