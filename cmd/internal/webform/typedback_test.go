package webform

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/santhosh-tekuri/jsonschema/v6"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/experiments/calibrate"
	"interleave/internal/base/param"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/settings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/sim/spec"
	"interleave/sim/spec/quantity"
	"interleave/txnproto"
	"interleave/workloads"
)

// This test is here because this package can import both the printers of the web UI and those of the command line.

// subject is a setting or a parameter, with a protocol and a workload under which it exists.
type subject struct {
	setting, param     string
	protocol, workload string
	values             []string // canonical
	takesList          bool
}

// probes are tried as values of everything. They have digit groups, exponents, fractions and each unit.
var probes = strings.Fields("0 1500 2500000 0.07 0.125 0.00001 true false 3.9us 1.5ms 90s 125MB")

func subjects() (all []subject) {
	add := func(s subject, candidates []string) {
		for _, text := range candidates {
			if value, err := s.asFlag(text); err == nil && text != "" && !slices.Contains(s.values, value) {
				s.values = append(s.values, value)
			}
		}
		all = append(all, s)
	}
	for _, f := range fields() {
		candidates := slices.Sorted(maps.Keys(settingtable.Named(f.Name).Values))
		switch f.Kind {
		case spec.KindChoice:
			candidates = append(candidates, f.Choices()...)
		case spec.KindText:
			candidates = append(candidates, f.Default)
		default:
			candidates = slices.Concat(candidates, probes, []string{f.Default})
		}
		add(subject{f.Name, "", "2pl", "ycsb", nil, f.Many && f.Kind != spec.KindText}, candidates)
	}
	addParam := func(s subject, d param.Param) {
		candidates := append([]string{d.Default}, d.Choices...)
		if s.takesList = d.Kind != param.String; s.takesList {
			candidates = append(candidates, slices.DeleteFunc(slices.Clone(probes), func(text string) bool { return param.Check(d, text) != nil })...)
		}
		add(s, candidates)
	}
	for _, p := range txnproto.AllProtocols() {
		for _, d := range p.Params {
			addParam(subject{setting: "param", param: p.Name + "." + d.Name, protocol: p.Name, workload: "ycsb"}, d)
		}
	}
	for _, w := range workloads.Workloads() {
		for _, d := range w.Params {
			if settingtable.Named(d.Name).Name == "" {
				addParam(subject{setting: "workload-param", param: d.Name, protocol: "2pl", workload: w.Name}, d)
			}
		}
	}
	return all
}

func (s subject) name() string { return cmp.Or(s.param, s.setting) }

// printed returns the forms of a value in all outputs. The first is the value itself, which help, CSV and tune print.
func (s subject) printed(value string) []string {
	d := dimension.Dimension{Setting: strings.TrimPrefix(s.name(), s.protocol+".")}
	if s.param != "" {
		d.Within = s.setting
	}
	var traits settings.Traits
	if p, ok := txnproto.ProtocolNamed(s.protocol); ok {
		traits = spec.TraitsOf(p)
	}
	v, row := d.ValueFor(traits, value), settingtable.Named(s.name())
	forms := []string{v.Label(), label.Value(v), webtext.SweptValue(d, value)}
	if v.Unlimited() {
		forms = append(forms, "unlimited", "∞")
	}
	if s.setting == "protocol" {
		forms = append(forms, label.ProtocolName(value), label.Series(value))
	}
	if at := v.Position(); at.Number == value {
		forms = append(forms, v.Tick(), strings.TrimSpace(prose.Counted(value, row.Unit, row.Unit)), strings.TrimSpace(value+" "+row.AxisUnit))
	}
	if q, ok := quantity.Parse(value, false); ok && q.Size > 0 && slices.Contains(probes, value) {
		forms = append(forms, q.Resized(q.Size)) // a threshold of sensitivity
	}
	if d, err := time.ParseDuration(value); err == nil && d > 0 && d == units.ThreeDigits(d) && s.takesList {
		forms = append(forms, units.Time(int64(d)))
	}
	slices.Sort(forms)
	return append([]string{value}, slices.DeleteFunc(slices.Compact(forms), func(form string) bool { return form == value })...)
}

func (s subject) argument(text string) string {
	return calibrate.Argument(spec.Change{Param: s.param, Value: text})
}

func (s subject) valueIn(parsed *spec.Spec, err error) (string, error) {
	if err != nil {
		return "", err
	}
	return strings.TrimPrefix(parsed.Get(s.setting), s.param+"="), nil
}

func (s subject) asFlag(text string) (string, error) {
	parsed := spec.New()
	return s.valueIn(parsed, parsed.Add(s.setting, s.argument(text)))
}

func (s subject) inLink(text string) (string, error) {
	link, err := live.ParseLink(weblink.Format([]weblink.Field{{Name: s.setting, Value: s.argument(text)}}))
	if err != nil {
		return "", err
	}
	return s.valueIn(link.Spec())
}

func (s subject) inFile(schema *jsonschema.Schema, text string) (string, error) {
	var value any
	if json.Unmarshal([]byte(text), &value) != nil {
		value = text
	}
	if s.param != "" {
		value = map[string]any{s.param: value}
	}
	document, parsed := map[string]any{s.setting: value}, spec.New()
	file, _ := json.Marshal(document) // It has only scalars.
	return s.valueIn(parsed, cmp.Or(schema.Validate(document), parsed.Load("s.yaml", file)))
}

// outcomes returns the runs that a text gives in a named row, in --vary and in a cell for calibrate, or why it gives none.
func (s subject) outcomes(text string) (all []string) {
	base := fmt.Sprintf("protocol: %s\nworkload: %s\n", s.protocol, s.workload)
	if s.workload == "ycsb" {
		base += "distribution: uniform\nkeys: 100\n"
	}
	var runs []spec.Run
	withRow := spec.New()
	err := withRow.Load("s.yaml", fmt.Appendf(nil, "%srows: %q", base, "A = "+s.protocol+" "+s.name()+"="+text))
	if err == nil {
		runs, err = withRow.Expand()
	}
	for i := range runs {
		all = append(all, runs[i].Command())
	}
	all = append(all, fmt.Sprint(err))

	plain := spec.New()
	_ = plain.Load("s.yaml", []byte(base)) // The row has reported any error.
	if run, err := plain.Vary(&spec.Run{}); err == nil {
		all = append(all, fmt.Sprint(plain.AlternativesTo(&run, s.name(), text)))
	}

	heading := strings.TrimSuffix(s.setting+"."+s.param, ".")
	plan, err := calibrate.New("m.csv", fmt.Sprintf("%s,throughput\n%q,1.5\n", heading, text), calibrate.NewSource(base), calibrate.Options{})
	if err != nil {
		return append(all, err.Error())
	}
	run, _ := plan.Row(0)
	return append(all, run.Command())
}

func TestPrintedValuesCanBeTypedBack(t *testing.T) {
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(spec.Schema()))
	compiler := jsonschema.NewCompiler()
	if err := cmp.Or(err, compiler.AddResource("spec.json", document)); err != nil {
		t.Fatal(err)
	}
	schema := compiler.MustCompile("spec.json")
	// The default suite tries every form as a flag, and a sample of them in the slower readers.
	parseEvery := suite.Choose(t, 13, 1)
	expandEvery := parseEvery * parseEvery
	count := 0
	for _, s := range subjects() {
		for _, value := range s.values {
			for _, text := range s.printed(value) {
				count++
				if got, _ := s.asFlag(text); got != value || text == "unlimited" || count%parseEvery == 0 {
					s.checkParsed(t, schema, text, value)
				}
				if text == value || s.name() != "mpl" && count%expandEvery != 0 {
					continue
				}
				if got, want := s.outcomes(text), s.outcomes(value); !slices.Equal(got, want) {
					t.Errorf("%s %q:\n got %q\nwant %q", s.name(), text, got, want)
				}
			}
		}
	}
	t.Logf("%d printed forms", count)
}

// checkParsed requires that a text is read as a value in a flag, a link, a spec file and a list.
func (s subject) checkParsed(t *testing.T, schema *jsonschema.Schema, text, want string) {
	t.Helper()
	check := func(got string, err error) {
		if err != nil || got != want {
			t.Errorf("%s %q is read as %q (%v), want %q", s.name(), text, got, err, want)
		}
	}
	check(s.asFlag(text))
	check(s.inLink(text))
	check(s.inFile(schema, text))
	if i := slices.IndexFunc(s.values, func(other string) bool { return other != want }); i >= 0 && s.takesList {
		want, _ = s.asFlag(s.values[i] + "," + want) // The next line reports an error.
		check(s.asFlag(s.values[i] + "," + text))
	}
}
