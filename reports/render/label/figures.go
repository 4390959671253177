package label

import (
	"cmp"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/prose"
)

// Series returns the label of a protocol's variant in a figure, such as "2PL parallel" for "2pl parallel".
func Series(variant string) string {
	protocol, _, _ := strings.Cut(variant, " ")
	if registry.Replaced(registry.Protocol, protocol) {
		return variant
	}
	return cmp.Or(names.ProtocolAbbreviations[protocol], ProtocolTitle(protocol)) + variant[len(protocol):]
}

// Capitals returns the name of a protocol's variant with the capitals that papers use, since "to" reads as a word. Unlike
// Series, it keeps the spelling.
func Capitals(variant string) string {
	if name := Series(variant); strings.EqualFold(name, variant) {
		return name
	}
	return variant
}

var benchmarks = map[string]string{"ycsb": "YCSB", "tpcc": "TPC-C", "smallbank": "SmallBank", "retwis": "Retwis"}

// properName returns the name that the literature has for a value, or "" if it has none.
func properName(v dimension.Value) string {
	switch {
	case v.Within == dimension.ProtocolParam || v.Text == "":
		return ""
	case v.Setting == "mix" && len(v.Text) == 1 && "a" <= v.Text && v.Text <= "f":
		return "YCSB-" + strings.ToUpper(v.Text)
	case v.Setting == "workload":
		return benchmarks[v.Text]
	case v.Dimension() != dimension.Keys:
		return ""
	case v.Keys.Theta == "":
		return prose.Capitalized(v.Text)
	default:
		return prose.Capitalized(v.Keys.Name) + ", theta = " + v.Keys.Theta
	}
}

// Value returns the label of a value on an axis of a figure, such as "YCSB-A".
func Value(v dimension.Value) string { return cmp.Or(properName(v), prose.OrNone(v.Label())) }

// Panel returns the label of a figure's panel, such as "Warehouses = 4".
func Panel(p dimension.Point) string {
	var items []string
	for _, v := range p {
		if v.Text == "" && len(p) > 1 {
			continue
		}
		title, _ := dimension.Axis{Dimension: v.Dimension(), Discrete: true}.Title()
		items = append(items, cmp.Or(properName(v), title+" = "+Value(v)))
	}
	return strings.Join(items, ", ")
}

// InSentence returns the title of an axis in lower case, unless it begins with an abbreviation or a name.
func InSentence(title string) string {
	if len(title) < 2 || title[1] < 'a' || title[1] > 'z' || strings.HasPrefix(title, "Zipf") {
		return title
	}
	return strings.ToLower(title[:1]) + title[1:]
}

// Fault words the name of a fault for a reader who does not know the syntax of a plan, as in "crash (zone tokyo)".
func Fault(name string) string {
	kind, target, hasTarget := strings.Cut(strings.ReplaceAll(name, "=", " "), ":")
	if !hasTarget {
		return kind
	}
	return kind + " (" + strings.ReplaceAll(target, ":", ", ") + ")"
}
