package tune

import (
	"slices"
	"strings"

	"interleave/experiments/search"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/sim/spec"
)

// variations has an entry for each setting that --vary names, and for each parameter as PROTOCOL.NAME.
type variations map[string]variation

// variation is the values that --vary asks for.
type variation struct {
	listed []string
	usual  bool // the setting is also named without a list
}

// values returns the values to try, given the usual ones.
func (v variation) values(usual []string) []string {
	if v.usual || v.listed == nil {
		return slices.Concat(usual, v.listed)
	}
	return v.listed
}

// parseVariations reads the arguments of --vary for the runs of s.
func parseVariations(s *spec.Spec, runs []spec.Run, args []string) (variations, error) {
	variables, err := tunable().Resolve(args, runs)
	all := variations{}
	for _, v := range variables {
		if v.Values == "" {
			for _, name := range v.Matches {
				all[name] = variation{all[name].listed, true}
			}
			continue
		}
		for i := range runs {
			alternatives, err := v.Alternatives(s, &runs[i])
			if err != nil {
				return nil, err
			}
			for _, a := range alternatives {
				if c, one := a.Changes[0], all[a.Changes[0].Name()]; !slices.Contains(one.listed, c.Value) {
					all[c.Name()] = variation{append(one.listed, c.Value), one.usual}
				}
			}
		}
	}
	return all, err
}

// tunable allows the client settings, the parts and the parameters of the protocols.
func tunable() search.Scope {
	var settings []string
	for _, s := range append(clientSettings(1), partSettings()...) {
		settings = append(settings, s.name)
	}
	want := "one of " + strings.Join(settings, ", ") + ", or a parameter of a selected protocol or policy"
	return search.Scope{Want: want, Refuse: func(name string) error {
		if slices.Contains(settings, name) || strings.Contains(name, ".") {
			return nil
		}
		flag := message.SettingValue("workload-param", name+"=VALUES")
		if slices.Contains(spec.RunSettings(), name) {
			flag = message.Setting(names.Shown(name))
		}
		return message.Errorf("%s cannot be tuned, because it defines the workload, the system or the measurement: want %s; "+
			"or list values with %v, for one search each", names.Shown(name), want, flag)
	}}
}
