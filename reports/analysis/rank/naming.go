package rank

import (
	"slices"
	"strings"

	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

// naming names the variants of a comparison by whatever varies among them, and is not a condition.
type naming struct {
	*runset.Set
	promoted []dimension.Dimension            // parts of the design that count as conditions
	params   []dimension.Dimension            // the protocols' parameters that are swept
	sweeps   map[dimension.Dimension][]string // the protocols that sweep each of params
}

func newNaming(set *runset.Set, promoted []dimension.Dimension) *naming {
	n := &naming{Set: set, promoted: promoted, sweeps: map[dimension.Dimension][]string{}}
	if slices.ContainsFunc(promoted, func(d dimension.Dimension) bool { return d.Within == dimension.ProtocolParam }) {
		n.params = dimension.ProtocolParams(set)
	}
	for _, d := range n.params {
		n.sweeps[d] = d.SweptUnder(set)
	}
	return n
}

// point returns a run's values. A protocol that does not sweep a parameter has no value for it, and so is a baseline.
func (n *naming) point(dimensions []dimension.Dimension, r *result.Result) (p dimension.Point) {
	for _, d := range dimensions {
		v := d.ValueIn(r)
		if d.Within == dimension.ProtocolParam && !slices.Contains(n.sweeps[d], r.Settings().ProtocolLabel) {
			v.Text = ""
		}
		p = append(p, v)
	}
	return p
}

// shows reports whether the names of variants have the value of a setting.
func (n *naming) shows(setting string) bool {
	return n.Varies(setting) && !slices.Contains(n.promoted, dimension.Dimension{Setting: setting})
}

// variant returns the variant of runs that differ only in their seeds.
func (n *naming) variant(runs []*result.Result) Variant {
	r := runs[0]
	v := Variant{Runs: runs, Details: parts.Labels(n.shows, r.Setting)}
	v.Name = r.Settings().ProtocolLabel + parts.Label(n.shows, r.Setting)
	if v.ID = v.Name; v.UpperBound() {
		v.ID += runset.UpperBoundSuffix
	}
	for _, setting := range designSettings {
		if value := n.design(setting, r); value != "" {
			v.ID, v.Name, v.Details = v.ID+" "+value, v.Name+" "+value, append(v.Details, value)
		}
	}
	v.PlainName, v.Name = v.Name, v.Name+n.Qualifier(r)
	v.Details = append(v.Details, n.Qualifiers(r)...)
	return v
}

// design returns the words that a run's value of one of designSettings adds to its name.
func (n *naming) design(setting string, r *result.Result) string {
	switch value := r.Setting(setting); {
	case !n.shows(setting), value == "", setting == "full-replication" && value == settingtable.Default(setting):
		return ""
	case setting == "retry": // the others' values need no name
		return setting + "=" + value
	case setting == dimension.ProtocolParam && n.params != nil:
		var pairs []string
		for _, v := range n.point(n.params, r).Without(n.promoted...) {
			if v.Text != "" {
				pairs = append(pairs, v.Setting+"="+v.Text)
			}
		}
		return strings.Join(pairs, ", ")
	default:
		chosen := slices.DeleteFunc(strings.Split(value, ", "), func(pair string) bool {
			name, _, _ := strings.Cut(pair, "=")
			return n.IsConditional(name)
		})
		return strings.ReplaceAll(strings.Join(chosen, ", "), r.Settings().ProtocolLabel+".", "")
	}
}

// nameRows gives the variants of named rows the names of their rows, and sorts them by their positions.
func (c *Comparison) nameRows() {
	type identity struct {
		id  string
		row int
	}
	identify := func(v *Variant) identity { return identity{v.ID, runset.RowPosition(v.Runs[0])} }
	name := func(v *Variant) string {
		if row := v.Runs[0].Row; row != nil {
			return row.Name
		}
		return v.PlainName
	}
	var variants []*Variant
	rowsOfID, holdersOfName := map[string]map[int]bool{}, map[string]map[identity]bool{}
	for i := range c.Configurations {
		all := InRowOrder(c.Configurations[i].Variants)
		for j := range all {
			v := &all[j]
			variants = append(variants, v)
			add(rowsOfID, v.ID, identify(v).row)
			add(holdersOfName, name(v), identify(v))
		}
	}
	for _, v := range variants {
		row := v.Runs[0].Row
		if row == nil {
			continue
		}
		// An ID is ambiguous if rows differ in a setting that it does not show. A name can have several variants.
		_, values, _ := strings.Cut(row.Definition, " ")
		plain, ambiguous := row.Name, len(rowsOfID[v.ID]) > 1
		v.Definition = row.Definition
		switch several := len(holdersOfName[row.Name]) > 1; {
		case several && ambiguous:
			v.ID, v.Definition = strings.TrimSpace(v.ID+" "+values), strings.TrimSpace(v.PlainName+" "+values)
			plain += " (" + v.Definition + ")"
		case several:
			v.Definition = v.PlainName
			plain += " (" + v.Definition + ")"
		case ambiguous:
			v.ID = row.Definition
		}
		v.PlainName, v.Name = plain, plain+c.Qualifier(v.Runs[0])
	}
}

func add[V comparable](sets map[string]map[V]bool, key string, value V) {
	if sets[key] == nil {
		sets[key] = map[V]bool{}
	}
	sets[key][value] = true
}
