package webwatch

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/course/conflict"
	"interleave/internal/base/settingtable"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim/spec"
)

// A Plan is what the view can show of a link before any run has finished.
type Plan struct {
	Link string `json:"link"` // in canonical form, without a digest
	// NeedsChart reports that the link is better shown by the Experiment view. If it has too many runs for timelines, the
	// plan has no cards.
	NeedsChart bool       `json:"needsChart"`
	Cards      []Card     `json:"cards"`
	Contention Contention `json:"contention"`
	// Protocols are the values of the setting protocol. The list is empty if the cards cannot switch to others.
	Protocols []string `json:"protocols"`
	IsPoint   bool     `json:"isPoint"` // the link selects one run of a sweep
	// ChangesOverTime reports that the runs have faults or phases, so that their timelines have no preview.
	ChangesOverTime bool `json:"changesOverTime"`
	// Phases names those that the cards can show in place of the whole runs, and During the one that they show, if any.
	Phases []string `json:"phases"`
	During string   `json:"during"`
	// Chart leads to the Experiment view. Its Link is "" if no chart applies.
	Chart    Anchor      `json:"chart"`
	Rows     string      `json:"rows"` // says what a row of a timeline is
	Exercise *Assignment `json:"exercise,omitempty"`
}

// A Card is the place of one run.
type Card struct {
	Key      string `json:"key"` // equal for runs with equal outcomes
	Protocol string `json:"protocol"`
	Variant  string `json:"variant"` // the settings in which the run differs from the others
	// Name is that of the run's named row, if it has one. If the link has named rows, Style replaces the protocol's.
	Name  string         `json:"name,omitempty"`
	Style *webtext.Style `json:"style,omitempty"`
	// HasSchedules is false for the model of a system, whose conflicts cannot be inspected.
	HasSchedules bool `json:"hasSchedules"`
}

// Contention is the state of the slider.
type Contention struct {
	Theta      float64 `json:"theta"`
	Label      string  `json:"label"`
	Adjustable bool    `json:"adjustable"`
}

// An Anchor is a link with its text.
type Anchor struct {
	Link string `json:"link"`
	Text string `json:"text"`
}

func plan(_ context.Context, params linkParams, _ webapi.Progress) (*Plan, error) {
	o, err := open(params.Link)
	if err != nil {
		return nil, err
	}
	p := &Plan{Link: o.canonical().String(), NeedsChart: o.link.Goal == "" && timelines.NeedChart(o.spec, o.runs), IsPoint: o.isPoint}
	if len(o.runs) > timelines.MaxRuns {
		return p, nil
	}
	p.Exercise, p.Rows = assignmentOf(o), describeRows(o.runs)
	hasRules := slices.ContainsFunc(settingtable.SweepRules, func(name string) bool { return o.spec.Texts(name) != nil })
	canSwitch := !o.isPoint && !hasRules && p.Exercise.allows("protocol")
	horizon := timelines.Horizon(o.runs) // The faults of any run lengthen every timeline.
	p.ChangesOverTime, p.Phases, p.During = horizon > 0, timelines.Phases(o.runs), o.link.During
	for i, differences := range timelines.Differences(o.runs, nil) {
		r := &o.runs[i]
		p.Cards = append(p.Cards, Card{
			Key: fmt.Sprint(r.Command(), " ", horizon, p.During, describeFollowUps(o, r)), Protocol: r.Protocol, Variant: describeSettings(differences), HasSchedules: conflict.Check(r) == nil,
		})
		if canSwitch && !slices.Contains(p.Protocols, r.Protocol) {
			p.Protocols = append(p.Protocols, r.Protocol)
		}
	}
	nameCards(o, p.Cards)
	p.Contention, p.Chart = contentionOf(o), chartOf(o)
	p.Contention.Adjustable = p.Contention.Adjustable && p.Exercise.allows("theta")
	return p, nil
}

// nameCards gives the cards the names and the styles that their rows have in the Experiment view.
func nameCards(o *opened, cards []Card) {
	rows, rowsOfRuns := o.spec.Rows(), o.spec.Provenance().Rows
	if len(rowsOfRuns.ByCommand) == 0 {
		return
	}
	// A style depends on the other rows of the experiment, even if the link selects only one run.
	series := map[string]*result.Result{}
	for _, at := range rowsOfRuns.ByCommand { // order: into a map
		series[rows[at].Name] = &result.Result{Row: &rows[at]}
	}
	for i := range cards {
		if at, ok := rowsOfRuns.Index(&o.runs[i]); ok {
			cards[i].Name = rows[at].Name
		} else if series[cards[i].Protocol] == nil {
			series[cards[i].Protocol] = &result.Result{}
		}
	}
	styles := seriesstyle.AssignRuns(series)
	for i, c := range cards {
		cards[i].Style = new(webtext.NewStyle(styles[cmp.Or(c.Name, c.Protocol)]))
	}
}

// describeFollowUps returns what decides the follow-up runs of a card, or "" if the link is no exercise.
func describeFollowUps(o *opened, r *spec.Run) string {
	if o.link.Goal == "" {
		return ""
	}
	return fmt.Sprint(" ", o.link.Goal, r.Given())
}

func skewed(theta string) []weblink.Field {
	return []weblink.Field{{Name: "distribution", Value: "zipfian"}, {Name: "theta", Value: theta}}
}

// hasSkew reports whether the Zipfian skew is a setting of the link's runs.
func hasSkew(o *opened) bool {
	const theta = "0.5"
	changed, err := open(weblink.Format(o.settings(skewed(theta)...)))
	if err != nil {
		return false
	}
	got, ok := commonSkew(changed.runs)
	return ok && got == theta
}

func contentionOf(o *opened) Contention {
	c := Contention{Label: webtext.SettingLabel("theta"), Adjustable: !o.isPoint && hasSkew(o)}
	if theta, ok := commonSkew(o.runs); ok {
		c.Label += ": " + theta
		if shown, same := commonSkew(timelines.RunsDuring(o.runs, o.link.During)); !same || shown != theta {
			c.Label += ", unless a phase sets it"
		}
		c.Theta, _ = strconv.ParseFloat(theta, 64) // The spec has parsed it.
	}
	return c
}

// commonSkew returns the Zipfian skew of the runs, if they all have the same one.
func commonSkew(runs []spec.Run) (theta string, ok bool) {
	theta = timelines.Theta(&runs[0])
	return theta, !slices.ContainsFunc(runs, func(r spec.Run) bool {
		keys := r.Get("distribution")
		return timelines.Theta(&r) != theta || keys != "zipfian" && keys != "uniform"
	})
}

func chartOf(o *opened) Anchor {
	sweep := weblink.Experiment{Command: "run"}.Fields()
	switch {
	case o.isPoint:
		return Anchor{weblink.Format(append(sweep, o.settings()...)), "Chart the whole sweep"}
	case hasSkew(o):
		levels := append(skewed("0,0.3,0.6,0.9,1.2"), weblink.Field{Name: "seed", Value: "1..3"})
		return Anchor{weblink.Format(append(sweep, o.settings(levels...)...)), "Chart all values of theta"}
	default:
		return Anchor{}
	}
}

func describeRows(runs []spec.Run) string {
	clients := runs[0].Clients
	switch shown := len(timeline.Shown(clients)); {
	case clients == 1 || runs[0].Rate > 0 || slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Clients != clients }):
		return "Each row is a client"
	case shown < clients:
		return fmt.Sprintf("The rows are %d of %d clients", shown, clients)
	default:
		return fmt.Sprintf("Each row is one of %d clients", clients)
	}
}

// describeSettings returns a text such as "Shards: 2 · Network: Three zones".
func describeSettings(fields []weblink.Field) string {
	texts := make([]string, len(fields))
	for i, f := range fields {
		texts[i] = webtext.SettingLabel(f.Name) + ": " + strings.ReplaceAll(webtext.SettingValue(f.Name, f.Value), "\n", " ")
	}
	return strings.Join(texts, " · ")
}
