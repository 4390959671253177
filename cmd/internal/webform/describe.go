package webform

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/units"
	"interleave/reports/render/seriesstyle"
	"interleave/sim/spec"
	"interleave/workloads"
)

// Description is what the simulator makes of a link. If the link has a problem, the other fields may be empty.
type Description struct {
	Action string           `json:"action"` // the label of the button that runs the link
	States map[string]State `json:"states,omitempty"`
	// Styles has the style of each protocol in the link's charts. It is not the protocol's own if two would look alike.
	Styles  map[string]webtext.Style `json:"styles,omitempty"`
	Problem *Problem                 `json:"problem"`
}

// Problem is the reason why a link cannot run.
type Problem struct {
	Text string `json:"text"`
	// Field is the field of the link that is wrong, or "" if the error does not say.
	Field string `json:"field"`
	// Related lists the other settings that the text names.
	Related []string `json:"related"`
}

type describeParams struct {
	Link string `json:"link"`
}

func describe(_ context.Context, p describeParams, _ webapi.Progress) (*Description, error) {
	d := &Description{}
	link, err := live.ParseLink(p.Link)
	if err != nil {
		d.Problem = problemOf(err, link)
		return d, nil
	}
	runs, err := runsOf(link)
	if err == nil {
		d.States, d.Styles = statesOfLink(link, runs), stylesOf(runs)
		d.Action, err = action(p.Link, link, runs)
	}
	if err != nil {
		d.Problem = problemOf(err, link)
	}
	return d, nil
}

func runsOf(link live.Link) ([]spec.Run, error) {
	s, err := link.Spec()
	if err != nil {
		return nil, err
	}
	s.MaxRuns = weblink.MaxRuns
	return s.Expand()
}

func stylesOf(runs []spec.Run) map[string]webtext.Style {
	styles := map[string]webtext.Style{}
	for protocol, style := range seriesstyle.AssignByName(valuesIn(runs, "protocol")) { // order: each has its own entry
		styles[protocol] = webtext.NewStyle(style)
	}
	return styles
}

// action validates the experiment of a link whose settings are valid, and says what running it does.
func action(address string, link live.Link, runs []spec.Run) (string, error) {
	fields, _ := weblink.Parse(address) // ParseLink has validated the fields.
	e, _ := weblink.ExperimentOf(fields)
	switch {
	case e.Command == "run" && slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak }):
		return "Find the peaks", nil
	case e.Command == "run" && slices.Contains(link.Settings, live.Setting{Name: "seed", Value: "auto"}):
		return "Run at least " + simulations(len(runs)), nil
	case e.Command == "run":
		return "Run " + simulations(len(runs)), nil
	default:
		return searchAction(link, e)
	}
}

func simulations(n int) string { return units.Quantity(uint64(n), "simulation", "simulations") }

// problemOf attributes an error to the setting with which its message begins.
func problemOf(err error, link live.Link) *Problem {
	p := &Problem{Text: webtext.Error(err)}
	parts := slices.DeleteFunc(slices.Clone(message.Of(err)), func(part message.Part) bool { return !part.ShownBy(message.Browser) })
	for i, part := range parts {
		switch name := names.Resolve(part.Text); {
		case part.Kind != message.KindSetting:
		case i == 0:
			p.Field = name
		case name != p.Field && !slices.Contains(p.Related, name):
			p.Related = append(p.Related, name)
		}
	}
	if clash, ok := errors.AsType[*workloads.Clash](err); ok && p.Field == "" {
		p.Field, p.Related = blame(clash.Params, link)
	}
	if !slices.ContainsFunc(fields(), func(f spec.Field) bool { return f.Name == p.Field }) {
		p.Field = cmp.Or(firstInvalid(link), p.Field)
	}
	return p
}

// blame returns the first of some conflicting settings that the link gives, and the others that it gives.
func blame(conflicting []string, link live.Link) (field string, others []string) {
	given := slices.DeleteFunc(slices.Clone(conflicting), func(name string) bool {
		return !slices.ContainsFunc(link.Settings, func(s live.Setting) bool { return s.Name == name })
	})
	if len(given) == 0 {
		return "", nil
	}
	return given[0], given[1:]
}

// firstInvalid returns the first field of a link that cannot be parsed, or "". An error in a parameter names only the
// parameter, not the field that holds it.
func firstInvalid(link live.Link) string {
	all := link.Settings
	for i, s := range all {
		link.Settings = all[:i+1]
		if _, err := link.Spec(); err != nil {
			return names.Resolve(s.Name)
		}
	}
	return ""
}
