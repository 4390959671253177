package spec

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml/ast"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/units"
	"interleave/txnproto"
	"interleave/workloads"
)

const (
	phasesName   = "phases"
	phasesForm   = "NAME:DURATION:SETTING=VALUE,… for each phase, separated by semicolons, such as calm:2s;sale:2s:theta=0.99,read=0.2; or none"
	noPhases     = "none"
	weightPrefix = "weight."
	// maxPhases is the number of phases of a run. Its result has an entry for each.
	maxPhases = 1000
)

// loadOfPhase names the settings that a phase can change, besides the parameters of the workload.
var loadOfPhase = []string{"clients", "think", "rate"}

// phaseList is the value of the setting phases. It is never modified, so copies of a run share it.
type phaseList struct {
	text string // canonical
	list []phase
}

type phase struct {
	name     string
	duration time.Duration
	settings []Change // with canonical names and values
}

func phasesField() Field {
	return Field{
		Name: phasesName, Group: groupClients, Kind: KindText, Want: phasesForm, single: true, load: true,
		Help: "change the requests over time, as in calm:2s;sale:2s:theta=0.99,read=0.2; a phase can set clients, think, rate, weight.CLASS and the workload parameters that leave the data unchanged",
		get:  func(r *Run) string { return r.phases.text },
	}
}

// The parser of phases uses the other fields, so it cannot be part of their initialization.
func init() {
	f, _ := fieldNamed(phasesName)
	f.set = func(r *Run, text string) error {
		list, err := parsePhases(text)
		if err == nil {
			r.phases = phaseList{strings.Join(phaseTexts(list), ";"), list}
		}
		return err
	}
}

// get returns the value that p gives a setting, or "".
func (p *phase) get(setting string) string {
	if i := slices.IndexFunc(p.settings, func(c Change) bool { return c.Setting == setting }); i >= 0 {
		return p.settings[i].Value
	}
	return ""
}

func (p *phase) errorf(format string, args ...any) error {
	return message.ErrorIn(phasesName, "phase %s: %w", p.name, message.Errorf(format, args...))
}

func phaseTexts(list []phase) (texts []string) {
	for _, p := range list {
		texts = append(texts, strings.TrimSuffix(p.name+":"+units.Duration(p.duration)+":"+formatPhaseSettings(p.settings), ":"))
	}
	return texts
}

func formatPhaseSettings(settings []Change) string {
	terms := make([]string, len(settings))
	for i, c := range settings {
		terms[i] = phaseTerm(c.Setting, c.Value)
	}
	return strings.Join(terms, ",")
}

func phaseTerm(name, value string) string {
	if strings.ContainsAny(value, ";=") {
		value = "'" + value + "'"
	}
	return name + "=" + value
}

// splitUnquoted splits text at the separators that are outside single quotes.
func splitUnquoted(text, separators string) []string {
	quoted := false
	return strings.FieldsFunc(text, func(c rune) bool {
		quoted = quoted != (c == '\'')
		return !quoted && strings.ContainsRune(separators, c)
	})
}

func parsePhases(text string) (list []phase, _ error) {
	if text == "" || text == noPhases {
		return nil, nil
	}
	if strings.Count(text, "'")%2 == 1 {
		return nil, message.ErrorIn(phasesName, "a single quote is not closed: want one on each side of a value")
	}
	texts := slices.DeleteFunc(splitUnquoted(text, ";\n"), func(s string) bool { return strings.TrimSpace(s) == "" })
	if len(texts) > maxPhases {
		return nil, message.ErrorIn(phasesName, "%d phases are too many: want at most %d", len(texts), maxPhases)
	}
	if len(texts) == 0 {
		return nil, message.ErrorIn(phasesName, "%q is not allowed: want %s", text, phasesForm)
	}
	var known []txnproto.Param
	for _, w := range workloads.Workloads() {
		known = append(known, w.Params...)
	}
	parser := phaseParser{names: slices.Concat(loadOfPhase, param.Names(known))}
	seen, total := map[string]bool{}, time.Duration(0)
	for _, text := range texts {
		p, err := parser.phase(strings.TrimSpace(text))
		if err != nil {
			return nil, err
		}
		if seen[p.name] {
			return nil, p.errorf("the name is used twice: want another, because results are reported by name")
		}
		if total += p.duration; total > param.MaxDuration {
			return nil, p.errorf("it ends after %s: want at most %s", units.Duration(total), units.Duration(param.MaxDuration))
		}
		seen[p.name], list = true, append(list, p)
	}
	return list, nil
}

// phaseParser reads one phase. Whether the workload of a run has its parameters is checked later.
type phaseParser struct {
	names []string // loadOfPhase, and the parameters of all workloads
}

var phaseName = lazyregexp.New(`^[\pL\pM\pN_\x{200c}\x{200d}-]{1,40}$`)

func (pp phaseParser) phase(text string) (phase, error) {
	fields := append(strings.SplitN(text, ":", 3), "")
	p := phase{name: strings.TrimSpace(fields[0])}
	if len(fields) < 3 || !phaseName().MatchString(p.name) {
		return p, message.ErrorIn(phasesName, "%q is not allowed: want %s, with names of at most 40 letters, digits, - and _", text, phasesForm)
	}
	length := param.Param{Kind: param.Duration, Min: float64(time.Millisecond), Max: float64(param.MaxDuration)}
	v, err := param.Parse(length, param.Normalize(length, strings.TrimSpace(fields[1])))
	if err != nil {
		return p, p.errorf("the duration %q is not allowed: want at least 1ms, with a unit, as in %s:2s", fields[1], p.name)
	}
	p.duration = v.Duration
	for _, term := range pp.terms(fields[2]) {
		c, err := pp.setting(term)
		if err != nil {
			return p, p.errorf("%w", err)
		}
		if p.get(c.Setting) != "" {
			return p, p.errorf("%s is given twice: want it once", c.Setting)
		}
		p.settings = append(p.settings, c)
	}
	return p, nil
}

// terms splits settings at commas, except those within a value such as uniform:1ms,2ms or new-order=1,payment=1.
func (pp phaseParser) terms(text string) (terms []string) {
	for _, piece := range splitUnquoted(text, ",") {
		name, _, named := strings.Cut(piece, "=")
		last := len(terms) - 1
		continuesList := last >= 0 && strings.Count(terms[last], "=") > 1 && !strings.Contains(terms[last], "'") && !pp.knows(name)
		switch {
		case strings.TrimSpace(piece) == "":
		case last >= 0 && !named, continuesList:
			terms[last] += "," + piece
		default:
			terms = append(terms, piece)
		}
	}
	return terms
}

func (pp phaseParser) canonicalName(text string) string {
	return input.Choice(strings.TrimPrefix(strings.TrimSpace(text), "workload-param."), pp.names)
}

func (pp phaseParser) knows(name string) bool {
	name = pp.canonicalName(name)
	return slices.Contains(pp.names, name) || strings.HasPrefix(name, weightPrefix)
}

func (pp phaseParser) setting(term string) (Change, error) {
	name, raw, _ := strings.Cut(term, "=")
	name, raw = pp.canonicalName(name), strings.TrimSpace(raw)
	value := strings.Join(strings.Fields(strings.Trim(raw, "'")), " ")
	f, notSetting := fieldNamed(names.Resolve(name))
	switch {
	case value == "" || strings.Contains(value, "'"):
		return Change{}, message.Errorf("%q is not allowed: want SETTING=VALUE", strings.TrimSpace(term))
	case strings.HasPrefix(name, weightPrefix):
		weight, err := strconv.ParseFloat(input.Number(value), 64)
		if err != nil || !(weight >= 0 && weight <= 1e9) {
			return Change{}, message.Errorf("%s is %q: want a number from 0 to 1e9", input.Printable(name), value)
		}
		return Change{Setting: name, Value: strconv.FormatFloat(weight, 'g', -1, 64)}, nil
	case !pp.knows(name) && notSetting == nil:
		return Change{}, message.Errorf("%s cannot change during a run, because a phase changes only the requests: want %s, weight.CLASS or a parameter of the workload",
			name, strings.Join(loadOfPhase, ", "))
	case !pp.knows(name):
		return Change{}, message.Errorf("setting %q is unknown%s: want %s, weight.CLASS or a parameter of the workload",
			name, names.Suggestion(name, pp.names), strings.Join(loadOfPhase, ", "))
	case name == "classes" && value == raw && strings.Contains(value, "="):
		return Change{}, message.Errorf("classes has settings of its own: want it in single quotes, or weight.CLASS=WEIGHT to change only the weights")
	case notSetting == nil:
		var scratch Run
		err := f.setInput(&scratch, value)
		if name == "clients" && (err != nil || scratch.Peak) {
			err = message.Errorf("clients is %q: want an integer from 1 to %.0f", value, f.Max)
		}
		return Change{Setting: name, Value: f.get(&scratch)}, err
	default:
		_, declared := (&Field{}).paramNamed(name, []string{value})
		return Change{Setting: name, Value: declared.Canonical(value)}, nil
	}
}

// loadPhases reads a YAML list, whose entries are phases in the form of the flag, or mappings with a name, a duration and settings.
func (l *yamlLoader) loadPhases(list *ast.SequenceNode) error {
	var texts []string
	for _, entry := range list.Values {
		text, err := l.phaseText(entry)
		if err != nil {
			return err
		}
		if _, err := parsePhases(text); err != nil {
			return l.errorAt(entry, "%w", err)
		}
		texts = append(texts, text)
	}
	if err := l.parser.set(phasesName, strings.Join(texts, ";"), false); err != nil {
		return l.errorAt(list, "%w", err)
	}
	return nil
}

func (l *yamlLoader) phaseText(entry ast.Node) (string, error) {
	mapping, ok := entry.(ast.MapNode)
	if !ok {
		return l.scalar(phasesName, entry)
	}
	var name, duration string
	var terms []string
	for pairs := mapping.MapRange(); pairs.Next(); {
		key := keyOf(pairs.KeyValue())
		value, err := l.scalar(phasesName+"."+key, pairs.Value())
		switch {
		case pairs.Value().Type() == ast.MappingType || pairs.Value().Type() == ast.MappingValueType:
			return "", l.errorAt(pairs.Value(), "phases.%s is a mapping: want each setting as a key of the phase, such as weight.audit: 1 or theta: 0.9", input.Printable(key))
		case err != nil:
			return "", err
		case strings.EqualFold(key, "name"):
			name = value
		case strings.EqualFold(key, "duration"):
			duration = value
		default:
			terms = append(terms, phaseTerm(key, value))
		}
	}
	if name == "" || duration == "" {
		return "", l.errorAt(entry, "phases: a phase lacks its name or its duration: want an entry such as {name: sale, duration: 2s, theta: 0.99}")
	}
	return name + ":" + duration + ":" + strings.Join(terms, ","), nil
}
