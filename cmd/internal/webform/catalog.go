package webform

import (
	"cmp"
	"slices"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/reports/render/prose"
	"interleave/sim/spec"
	"interleave/workloads"
)

// Catalog is what the forms know without the simulator.
type Catalog struct {
	Settings []Setting `json:"settings"`
	// Labels has the names of the other fields of a link that a form shows.
	Labels map[string]string `json:"labels"`
	// States has, for each workload, the states of the settings if no other setting is given.
	States     map[string]map[string]State `json:"states"`
	Tasks      []Task                      `json:"tasks"`
	Objectives []Objective                 `json:"objectives"`
	// Common lists the settings that are most often varied. A form falls back on the first one that applies.
	Common []string `json:"common"`
	// ShortAndLong is the preset of the setting classes.
	ShortAndLong Preset `json:"shortAndLong"`
	// Experiments are presets whose values are whole links.
	Experiments []Preset `json:"experiments"`
}

// Setting describes the control of one setting.
type Setting struct {
	Name    string   `json:"name"`  // in a link
	Alias   string   `json:"alias"` // in a spec file and in the manual
	Label   string   `json:"label"`
	Unit    string   `json:"unit"`
	Group   string   `json:"group"`
	Help    string   `json:"help"`
	Allowed string   `json:"allowed"`
	Control Control  `json:"control"`
	Choices []Choice `json:"choices"`
	Open    bool     `json:"open"`    // it accepts values other than its choices
	Default string   `json:"default"` // in the table, as a value of a link

	CanVary bool     `json:"canVary"`
	Sweep   []string `json:"sweep"`   // the suggested values of a sweep; it may be empty
	Typical string   `json:"typical"` // the value when it is no longer varied; "" for its default

	Workloads []string `json:"workloads"` // those that have the setting; empty if all do
	Needs     []Need   `json:"needs"`
	Replaces  []string `json:"replaces"` // the settings that a form clears when it gives this one a value
}

// Control is the kind of input for a setting.
type Control string

// The controls.
const (
	controlChoice   Control = "choice"
	controlCheckbox Control = "checkbox"
	controlInteger  Control = "integer"
	controlNumber   Control = "number"
	controlPercent  Control = "percent"
	controlDuration Control = "duration"
	controlText     Control = "text"
	controlLines    Control = "lines" // one value on each line, because a value may contain commas
)

// Choice is a value with its readable name.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
}

// groupFrom renames and divides the groups of the table. Each name applies from its setting to the end of that group.
var groupFrom = map[string]string{"protocol": "Protocols", "regions": "Network", "cpus": "CPU", "fsync": "Disks"}

func newCatalog(offered []workloads.Info) (*Catalog, error) {
	c := &Catalog{
		Labels: map[string]string{}, States: map[string]map[string]State{},
		Tasks: tasks(), Objectives: objectives, Common: commonlyVaried, ShortAndLong: shortAndLong, Experiments: experiments,
	}
	for _, name := range append([]string{weblink.DefaultsField, "vary", "budget", "maximize", "metric"}, settingtable.SweepRules...) {
		c.Labels[name] = webtext.SettingLabel(name)
	}
	for _, w := range offered {
		runs, err := expand(spec.New(), "workload", w.Name)
		if err != nil {
			return nil, err
		}
		c.States[w.Name] = statesOf(runs)
	}
	base := spec.New()
	runs, err := expand(base, "distribution", "zipfian")
	if err != nil {
		return nil, err
	}
	var tableGroup, group string
	for _, f := range fields() {
		if f.Group != tableGroup {
			tableGroup, group = f.Group, f.Group
		}
		group = cmp.Or(groupFrom[f.Name], group)
		c.Settings = append(c.Settings, newSetting(&f, group, base, &runs[0], offered))
	}
	return c, nil
}

// expand gives a setting a value, and returns the runs.
func expand(s *spec.Spec, name, value string) ([]spec.Run, error) {
	if err := s.Set(name, value); err != nil {
		return nil, err
	}
	return s.Expand()
}

// builtInWorkloads omits the workloads of other modules.
func builtInWorkloads() []workloads.Info {
	return slices.DeleteFunc(workloads.Workloads(), func(w workloads.Info) bool {
		_, extension := registry.Extended(registry.Workload, w.Name)
		return extension
	})
}

// newSetting describes a field. run is a run of base, and is the starting point for suggestions and rules.
func newSetting(f *spec.Field, group string, base *spec.Spec, run *spec.Run, offered []workloads.Info) Setting {
	help := webtext.Browser.Render(f.HelpMessage())
	s := Setting{
		Name: f.Name, Alias: names.Shown(f.Name), Label: webtext.SettingLabel(f.Name), Unit: settingtable.Named(f.Name).Unit, Group: group,
		Help: prose.Capitalized(help) + ".", Allowed: f.Allowed(), Control: controlOf(f), Open: f.Times, Default: f.Default,
		CanVary: f.Many && f.Name != "protocol" && f.Name != "seed", Typical: typicalValues[f.Name],
		Workloads: workloadsWith(f, offered), Needs: needsOf(f, run), Replaces: replacedBy(f.Name),
	}
	choices := choicesOf(f)
	if f.Name == "workload" {
		for _, w := range offered {
			choices = append(choices, w.Name)
		}
	}
	for _, value := range choices {
		s.Choices = append(s.Choices, Choice{value, webtext.SettingValue(f.Name, value)})
	}
	if s.CanVary {
		s.Sweep = suggestSweep(f, base, run)
	}
	if s.Control == controlPercent {
		s.Allowed = "a percentage up to " + webtext.SettingValue(f.Name, formatFloat(f.Max))
	}
	return s
}

func choicesOf(f *spec.Field) (choices []string) {
	switch {
	case f.Name == "protocol": // Package site lists them for all views.
	case f.Name == "workload": // They depend on the kind of worker; see newSetting.
	case f.Kind == spec.KindBool:
		choices = []string{"false", "true"}
	case f.Kind == spec.KindChoice:
		choices = f.Choices()
	}
	return choices
}

func controlOf(f *spec.Field) Control {
	switch {
	case f.Kind == spec.KindChoice:
		return controlChoice
	case f.Kind == spec.KindBool:
		return controlCheckbox
	case f.Kind == spec.KindWhole:
		return controlInteger
	case settingtable.Named(f.Name).Share:
		return controlPercent
	case f.Kind == spec.KindNumber:
		return controlNumber
	case f.Kind == spec.KindDuration, f.Kind == spec.KindDist:
		return controlDuration
	case f.Kind == spec.KindMap, f.Kind == spec.KindText && f.Many:
		return controlLines
	default:
		return controlText
	}
}
