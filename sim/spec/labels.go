package spec

import (
	"regexp"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/names"
)

// Tables, charts and the web UI print some values as words, or with a unit. This file reads those forms back.

// labels maps the words that are printed for values of the setting to those values.
func (f *Field) labels() map[string]string {
	values := map[string]string{}
	add := func(labels map[string]string) {
		for _, value := range sortedKeys(labels) {
			values[labels[value]] = value
		}
	}
	add(f.row.Values)
	switch {
	case f.Kind == KindBool:
		add(map[string]string{"true": "On", "false": "Off"})
	case f.Name == "protocol":
		add(names.ProtocolTitles)
		add(names.ProtocolAbbreviations)
	case f.Name == "mix":
		for _, letter := range strings.Split("abcdef", "") {
			values["YCSB-"+letter] = letter
		}
	case f.row.UnlimitedAtZero():
		for _, word := range input.Unlimited {
			values[word] = "0"
		}
	}
	return values
}

// printedUnits returns the units that are printed after a number of the setting.
func (f *Field) printedUnits() (all []string) {
	for _, unit := range []string{f.row.Unit, f.row.AxisUnit} {
		if unit != "" {
			all = append(all, unit)
		}
	}
	if unit := map[string]string{"rate": "arrivals/s", "theta": "θ"}[f.Name]; unit != "" {
		all = append(all, unit)
	}
	if strings.HasSuffix(f.row.Unit, "/s") {
		all = append(all, "/s")
	}
	return all
}

// fromPrinted returns the value that a label stands for, or a number without its unit. It returns any other text unchanged.
func (f *Field) fromPrinted(text string) string {
	labels := f.labels()
	if value, ok := labels[input.Choice(text, sortedKeys(labels))]; ok {
		return value
	}
	for _, unit := range f.printedUnits() {
		if number, ok := strings.CutSuffix(text, unit); ok && strings.ContainsAny(number, "0123456789") {
			return f.normalize(strings.TrimSpace(number))
		}
	}
	return text
}

// printedPattern returns a pattern for the schema that matches the printed forms of values, or "" if there are none.
func (f *Field) printedPattern() string {
	var forms []string
	words := sortedKeys(f.labels())
	if f.Name == "distribution" { // Figures capitalize these.
		words = append(words, f.Choices()...)
	}
	for _, word := range words {
		forms = append(forms, inEitherCase(word))
	}
	suffixes := f.printedUnits()
	if f.Kind == KindNumber && f.Max <= 1 {
		suffixes = append(suffixes, "%")
	}
	if suffixes != nil {
		forms = append(forms, `[0-9][-+0-9.ekMGB]*\s?(`+strings.Join(suffixes, "|")+")")
	}
	if forms == nil {
		return ""
	}
	return "^(" + strings.Join(forms, "|") + ")$"
}

// inEitherCase returns a pattern for a word. The patterns of JSON Schema have no flag that ignores case.
func inEitherCase(word string) (pattern string) {
	for c := range strings.SplitSeq(word, "") {
		if upper, lower := strings.ToUpper(c), strings.ToLower(c); upper != lower {
			pattern += "[" + upper + lower + "]"
		} else {
			pattern += regexp.QuoteMeta(c)
		}
	}
	return pattern
}
