package tune

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/parts"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// variation is one setting that --vary names.
type variation struct {
	protocol string // "" for every protocol that has the setting
	name     string
	values   []string // nil for the usual ones
}

func (v variation) selects(protocol string, s *setting) bool {
	if v.protocol == "" && parts.Is(v.name) { // not a parameter of the same name, such as calvin.commit
		return v.name == s.name && !s.param
	}
	return v.name == s.name && (v.protocol == "" || v.protocol == protocol && s.param)
}

// parseVariations reads texts of the form NAME,NAME or NAME=VALUES, for the protocols of runs.
func parseVariations(texts []string, runs []spec.Run) ([]variation, error) {
	known := variable(runs)
	var all []variation
	for _, text := range texts {
		list, values, hasValues := strings.Cut(input.Unquote(text), "=")
		for name := range strings.SplitSeq(list, ",") {
			v, err := variationNamed(strings.TrimSpace(name), known)
			switch {
			case err != nil:
				return nil, err
			case hasValues && (strings.Contains(list, ",") || strings.Contains(values, "=")):
				return nil, fmt.Errorf("vary: %q is not allowed: want NAME,NAME or NAME=VALUES; repeat the flag for more", text)
			case slices.ContainsFunc(all, func(o variation) bool {
				return o.name == v.name && (o.protocol == v.protocol || o.protocol == "" || v.protocol == "")
			}):
				return nil, fmt.Errorf("vary: %s is named twice: want one list of its values", v.name)
			case hasValues:
				if v.values, err = v.parseValues(values, known); err != nil {
					return nil, fmt.Errorf("vary: %w", err)
				}
			}
			all = append(all, v)
		}
	}
	return all, nil
}

// variable lists the client settings and the parts, then the parameters as PROTOCOL.NAME.
func variable(runs []spec.Run) []string {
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

func variationNamed(name string, known []string) (variation, error) {
	name = input.Choice(name, known)
	for _, k := range known {
		protocol, short, param := strings.Cut(k, ".")
		switch {
		case param && name == k:
			return variation{protocol: protocol, name: short}, nil
		case name == k, param && name == short:
			return variation{name: name}, nil
		}
	}
	want := "want one of " + strings.Join(known, ", ")
	if slices.Contains(spec.RunSettings(), name) {
		return variation{}, fmt.Errorf("vary: %s cannot be tuned, because it defines the workload, the system or the measurement: %s; "+
			"or list values with --%[1]s, for one search each", name, want)
	}
	return variation{}, fmt.Errorf("vary: %q is unknown%s: %s", name, names.Suggestion(name, known), want)
}

// parseValues reads a list or range as a sweep does.
func (v variation) parseValues(text string, known []string) ([]string, error) {
	s := spec.New()
	if v.protocol == "" && slices.Contains(known, v.name) {
		if err := s.Set(v.name, text); err != nil {
			return nil, err
		}
		return strings.Split(s.Get(v.name), ","), nil
	}
	if err := s.Set("param", strings.TrimPrefix(v.protocol+"."+v.name, ".")+"="+text); err != nil {
		return nil, err
	}
	var values []string
	for _, pair := range s.Texts("param") {
		_, value, _ := strings.Cut(pair, "=")
		values = append(values, value)
	}
	return values, nil
}
