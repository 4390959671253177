package tune

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/sim/spec"
	"interleave/txnproto"
)

// setting is one that a search may vary: a client setting, a part, or a parameter of the protocol.
type setting struct {
	name    string // of the flag, or of the parameter without its protocol
	param   bool
	values  []string
	ordered bool
	weight  float64
	// It has an effect only if the setting named needs has a value that when accepts.
	needs string
	when  func(value string) bool
}

func oneOf(values ...string) func(string) bool {
	return func(v string) bool { return slices.Contains(values, v) }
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
		{name: "mpl-keep", values: []string{"false", "true"}, weight: 1, needs: "mpl", when: func(v string) bool { return v != "0" }},
		{name: "retry", values: []string{"immediate", "fixed", "exponential", "adaptive"}, weight: 0.8},
		{
			name: "backoff", values: strings.Fields("100µs 300µs 1ms 3ms 10ms 30ms 100ms"), ordered: true, weight: 1,
			needs: "retry", when: oneOf("fixed", "exponential", "adaptive"),
		},
		{
			name: "backoff-max", values: strings.Fields("1ms 3ms 10ms 30ms 100ms 300ms 1s"), ordered: true, weight: 1,
			needs: "retry", when: oneOf("exponential", "adaptive"),
		},
		{name: "jitter", values: []string{"0", "0.5", "1"}, ordered: true, weight: 0.3, needs: "retry", when: oneOf("fixed", "exponential")},
	}
}

// condition is how the help of a parameter says that it depends on another.
var condition = regexp.MustCompile(`^with ([\w-]+)=([\w-]+):`)

// paramSettings derives a setting from each registered parameter.
func paramSettings(p *txnproto.Protocol) []setting {
	var all []setting
	for _, d := range p.Params {
		// Many parameters together get the attention of three client settings.
		s := setting{name: d.Name, param: true, ordered: numeric(d), weight: min(1, 3/float64(len(p.Params)))}
		for _, v := range ladder(d) {
			if _, err := txnproto.NewParams(p.Name, p.Params, map[string]string{d.Name: v}); err == nil && !excluded(d, v) {
				s.values = append(s.values, d.Canonical(v))
			}
		}
		if m := condition.FindStringSubmatch(d.Help); m != nil {
			s.needs, s.when = m[1], oneOf(m[2])
		}
		all = append(all, s)
	}
	return all
}

// excluded reports whether only --vary selects a value. Without deadlock detection, a run that
// happens to have no deadlock looks best; another server is another product.
func excluded(d txnproto.Param, value string) bool {
	return strings.HasPrefix(d.Help, "deprecated") || d.Name == "detect" && value == "off" || d.Name == "server"
}

func numeric(d txnproto.Param) bool {
	return d.Kind == txnproto.ParamInt || d.Kind == txnproto.ParamFloat || d.Kind == txnproto.ParamDuration
}

// ladder proposes values for a parameter. Some may be out of its bounds.
func ladder(d txnproto.Param) []string {
	var values []string
	switch d.Kind {
	case txnproto.ParamChoice:
		return d.Choices
	case txnproto.ParamBool:
		return []string{"false", "true"}
	case txnproto.ParamString:
		return nil
	case txnproto.ParamDuration:
		if usual := magnitude(d.Default); usual > 0 && usual < float64(time.Millisecond) {
			for _, factor := range []float64{0.1, 0.3, 3, 10} {
				values = append(values, time.Duration(usual*factor).String())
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
func numbersAround(usual, least, most float64) []float64 {
	var numbers []float64
	switch {
	case most > least && most-least <= 8*max(usual, 1):
		for i := range 9 {
			numbers = append(numbers, least+(most-least)*float64(i)/8)
		}
	case usual == 0:
		numbers = []float64{1, 4, 16, 64, 256, 1024}
	default:
		for _, factor := range []float64{1.0 / 16, 0.25, 0.5, 2, 4, 16} {
			numbers = append(numbers, usual*factor)
		}
	}
	return numbers
}

// magnitude reads a number, or a duration in nanoseconds.
func magnitude(value string) float64 {
	if d, err := time.ParseDuration(value); err == nil {
		return float64(d)
	}
	x, _ := strconv.ParseFloat(value, 64)
	return x
}

// include adds the value of the untuned run, and puts the values in order without duplicates.
func (s *setting) include(usual string) {
	var values []string
	for _, v := range append(slices.Clone(s.values), usual) {
		if !slices.Contains(values, v) {
			values = append(values, v)
		}
	}
	if s.values = values; !s.ordered {
		return
	}
	position := func(v string) float64 {
		if x := magnitude(v); x != 0 || v != usual {
			return x
		}
		return math.Inf(1) // a default of zero means no limit
	}
	slices.SortStableFunc(s.values, func(a, b string) int { return cmp.Compare(position(a), position(b)) })
}

// valueIn returns the value of a client setting or of a parameter of the run's protocol.
func valueIn(r *spec.Run, name string, param bool) string {
	if !param {
		return r.Get(name)
	}
	for _, d := range txnproto.MustProtocol(r.Protocol).Params {
		if d.Name == name {
			return d.Canonical(cmp.Or(r.Param[r.Protocol+"."+name], d.Default))
		}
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
	r.Param[r.Protocol+"."+s.name] = value
	return nil
}

// activeIn reports whether the setting has an effect in a run.
func (s *setting) activeIn(r *spec.Run) bool {
	return s.needs == "" || s.when(valueIn(r, s.needs, s.param))
}

// guarantees returns the isolation level that a run promises for each level that a transaction
// can request, or nil if its parameters are invalid.
func guarantees(r *spec.Run) []string {
	params, err := r.ProtocolParams()
	if err != nil {
		return nil
	}
	var levels []string
	for l := range txnproto.NumLevels {
		levels = append(levels, txnproto.MustProtocol(r.Protocol).PromisedTo(l, params))
	}
	return levels
}
