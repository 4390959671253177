package spec

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"interleave/internal/base/names"
	"interleave/internal/base/protofile"
)

const printedHeader = `# The version pins the defaults. Lines that begin with # show those in effect;
# remove the # to change one.`

// YAML returns the spec as a file that describes the same experiment in this and every later release. The
// file has the version, the given settings and, as comments, the defaults that the runs use.
func (s *Spec) YAML() string { return s.printer().file() }

// ASCIIYAML is like YAML, but uses only ASCII, which survives a shell's conversion to another encoding.
func (s *Spec) ASCIIYAML() string {
	p := s.printer()
	p.ascii = true
	return strings.NewReplacer("µ", "u", "±", "+/-").Replace(p.file()) // Only the help still has these.
}

func (s *Spec) printer() printer {
	runs, _ := s.Expand() // an invalid spec is printed without defaults
	all := assignments{}
	maps.Copy(all, s.unselected)
	maps.Copy(all, s.given)
	return printer{given: all, runs: runs, conditional: s.conditionalSettings()}
}

// printer writes a spec file. It takes the defaults to show from the spec's runs.
type printer struct {
	given assignments
	runs  []Run
	// conditional names the settings whose values in the runs are not defaults.
	conditional []string
	ascii       bool
}

func (p printer) file() string {
	var b strings.Builder
	b.WriteString(printedHeader + "\n" + versionName + ": " + p.given.version() + "\n")
	group := ""
	for i := range fieldTable {
		f := &fieldTable[i]
		lines := p.field(f)
		if lines != "" && f.Group != group {
			group = f.Group
			b.WriteString("\n# " + group + "\n")
		}
		b.WriteString(lines)
	}
	return b.String()
}

// field returns the lines of one setting, or "" if no run has a value for it.
func (p printer) field(f *Field) string {
	switch {
	case f.Name == versionName:
		return ""
	case f.Kind == KindMap:
		return p.params(f)
	}
	values, mark := p.given[f.Name].values, ""
	if values == nil && !slices.Contains(p.conditional, f.Name) {
		values, mark = f.valuesOf(p.runs), "#"
	}
	if len(values) == 0 && (f.Name == "read" || f.Name == "rmw") &&
		anyRun(p.runs, func(r *Run) bool { return p.given.hasDefaultFractions(r) && r.WorkloadParam["read"] == "" }) {
		values = []string{defaultShare}
	}
	if len(values) == 0 {
		return ""
	}
	if f.Name == phasesName {
		list, _ := parsePhases(values[0]) // The parser has validated it.
		values = phaseTexts(list)
	}
	if f.Name == conditionalName || f.Name == phasesName {
		lines := []string{f.Name + ": # " + f.Help}
		for _, entry := range values {
			lines = append(lines, "  - "+p.scalar(entry, f.Kind))
		}
		return strings.Join(lines, "\n") + "\n"
	}
	if f.Name == "protocol" && p.given.has(f.Name) {
		values = p.given.protocolsOfCopy(p.runs)
	}
	if f.Name == togetherName {
		values = names.AllShown(values)
	}
	line := mark + names.Shown(f.Name) + ": " + p.list(f, "", values) + " # " + f.Help + "\n"
	if f.Name == "distribution" && slices.Contains(values, "ycsb-zipfian") {
		line += "# ycsb-zipfian has YCSB's fixed theta: " + coreTheta + "\n"
	}
	return line
}

func (p printer) params(f *Field) string {
	var b strings.Builder
	for _, k := range p.given.paramKeys(f) {
		name := strings.TrimPrefix(k, f.Name+".")
		b.WriteString("  " + p.scalar(name, KindText) + ": " + p.list(f, name+"=", p.given[k].values) + "\n")
	}
	defaults := p.paramDefaults(f)
	for _, name := range sortedKeys(defaults) {
		b.WriteString("#  " + name + ": " + p.list(f, name+"=", defaults[name]) + "\n")
	}
	if b.Len() == 0 {
		return ""
	}
	return f.Name + ":\n" + b.String()
}

// paramDefaults returns, by name, the default values of the parameters that the spec does not give. f is the
// setting param or workload-param.
func (p printer) paramDefaults(f *Field) map[string][]string {
	defaults := map[string][]string{}
	add := func(name, value string) {
		if value != "" && !slices.Contains(p.conditional, name) && !slices.Contains(defaults[name], value) {
			defaults[name] = append(defaults[name], value)
		}
	}
	for i := range p.runs {
		r := &p.runs[i]
		if f.Name != "param" && i > 0 && sameWorkload(r, &p.runs[i-1]) {
			continue
		}
		if f.Name == "param" {
			for _, owner := range r.Policies().Owners() {
				for _, d := range owner.Params {
					if name := owner.Name + "." + d.Name; !p.given.hasProtocolParam(name) {
						add(name, cmp.Or(r.Param[name], d.Default)) // r.Param may hold an earlier release's default
					}
				}
			}
			continue
		}
		for _, d := range workloadParams(r.Workload) {
			if r.Traffic().uses(d.Name) && (r.WorkloadParam[d.Name] == "" || !shorthands[d.Name] && !p.given.has(f.Name+"."+d.Name)) {
				add(d.Name, cmp.Or(r.WorkloadParam[d.Name], d.Default))
			}
		}
	}
	return defaults
}

// valuesOf returns the distinct values of f among the runs that use it.
func (f *Field) valuesOf(runs []Run) []string {
	var values []string
	seen := map[string]bool{"": true}
	for i := range runs {
		if v := f.get(&runs[i]); !seen[v] && f.usedIn(&runs[i]) {
			seen[v], values = true, append(values, v)
		}
	}
	return values
}

// list formats one value as a scalar, and several as a list. prefix is NAME= for a parameter.
func (p printer) list(f *Field, prefix string, values []string) string {
	texts := make([]string, len(values))
	for i, v := range values {
		// A name or a file's contents can resemble a duration.
		if plain := strings.ReplaceAll(v, "µs", "us"); p.ascii && plain != v && readsAs(f, prefix+plain, prefix+v) {
			v = plain
		}
		if f.Name == "protocol" {
			v = protofile.WithHashes(v)
		}
		texts[i] = p.scalar(v, f.Kind)
	}
	if len(texts) == 1 {
		return texts[0]
	}
	return "[" + strings.Join(texts, ", ") + "]"
}

// readsAs reports whether a setting has exactly the value want after it is set to text.
func readsAs(f *Field, text, want string) bool {
	s := New()
	return s.Set(f.Name, text) == nil && slices.Equal(s.Texts(f.Name), []string{want})
}

func (p printer) scalar(s string, k FieldKind) string {
	if p.ascii && strings.ContainsFunc(s, func(c rune) bool { return c > unicode.MaxASCII }) {
		return strconv.QuoteToASCII(s) // YAML has all of Go's escapes.
	}
	return yamlScalar(s, k)
}

// yamlScalar formats a value, and quotes it if YAML could interpret it as something else.
func yamlScalar(s string, k FieldKind) string {
	switch k {
	case KindWhole, KindNumber, KindBool:
		return s
	default:
	}
	plain := s != "" && (s[0] >= 'a' && s[0] <= 'z' || s[0] >= 'A' && s[0] <= 'Z' || s[0] >= '1' && s[0] <= '9')
	for _, c := range s {
		if !strings.ContainsRune("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/µ", c) {
			plain = false
		}
	}
	switch strings.ToLower(s) {
	case "true", "false", "yes", "no", "on", "off", "null", "y", "n":
		plain = false
	}
	if plain {
		return s
	}
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\r", `\r`, "\t", `\t`).Replace(s) + `"`
}
