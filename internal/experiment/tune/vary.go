package tune

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/parts"
	"interleave/internal/base/vary"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// variations maps each setting that --vary names, and each parameter as PROTOCOL.NAME, to the values that it lists.
// The values are nil if it lists none.
type variations map[string][]string

// parseVariations reads the arguments of --vary for the runs of s.
func parseVariations(s *spec.Spec, runs []spec.Run, args []string) (variations, error) {
	items, err := vary.Parse(args)
	if err != nil {
		return nil, err
	}
	known, all := tunable(runs), variations{}
	for _, item := range items {
		matches, err := vary.Match(item.Name, known)
		if err != nil {
			return nil, notTunable(item.Name, known, err)
		}
		if parts.Is(matches[0]) {
			matches = matches[:1] // not a parameter of the same name, such as calvin.commit
		}
		for _, name := range matches {
			if _, named := all[name]; named {
				return nil, fmt.Errorf("%s is named twice: want one list of its values", item.Name)
			}
			if all[name], err = listedValues(s, runs, name, item.Values); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// tunable lists the client settings and the parts, then the parameters as PROTOCOL.NAME.
func tunable(runs []spec.Run) []string {
	var known []string
	for _, s := range append(clientSettings(1), partSettings()...) {
		known = append(known, s.name)
	}
	for i := range runs {
		for _, d := range txnproto.MustProtocol(runs[i].Protocol).Params {
			if name := runs[i].Protocol + "." + d.Name; !slices.Contains(known, name) {
				known = append(known, name)
			}
		}
	}
	return known
}

// notTunable completes the error for a name that is not in known.
func notTunable(name string, known []string, unknown error) error {
	want := "want one of " + strings.Join(known, ", ")
	if slices.Contains(spec.RunSettings(), names.Resolve(name)) {
		return message.Errorf("%s cannot be tuned, because it defines the workload, the system or the measurement: %s; "+
			"or list values with %v, for one search each", name, want, message.Setting(name))
	}
	return fmt.Errorf("%w: %s", unknown, want)
}

// listedValues parses the values of a setting or parameter, under the first of the runs that has it.
func listedValues(s *spec.Spec, runs []spec.Run, name, text string) (values []string, err error) {
	if text == "" {
		return nil, nil
	}
	var alternatives []spec.Alternative
	for i := range runs {
		if alternatives, err = s.AlternativesTo(&runs[i], name, text); !errors.Is(err, spec.ErrNotUsed) {
			break
		}
	}
	for _, a := range alternatives {
		values = append(values, a.Changes[0].Value)
	}
	return values, err
}
