package webwatch

import (
	"fmt"
	"slices"
	"time"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/weblink"
	"interleave/reports/analysis/metric"
	"interleave/sim/spec"
)

type linkParams struct {
	Link string `json:"link"`
}

// opened is a link with its runs.
type opened struct {
	link live.Link
	spec *spec.Spec
	runs []spec.Run
	// isPoint reports that the link selects one run of a sweep.
	isPoint bool
}

func open(address string) (*opened, error) {
	link, err := live.ParseLink(address)
	if err != nil {
		return nil, err
	}
	fields, _ := weblink.Parse(address) // ParseLink has accepted it.
	o := &opened{link: link, isPoint: weblink.Value(fields, "point") != ""}
	if o.spec, o.runs, err = link.Open(); err != nil {
		return nil, err
	}
	if !slices.Contains(timelines.Phases(o.runs), link.During) { // The user has changed the phases.
		o.link.During = ""
	}
	return o, nil
}

// class returns the requests whose metrics the cards show.
func (o *opened) class() string {
	if o.link.During == "" {
		return metric.All
	}
	return metric.PhasePrefix + o.link.During
}

// horizon returns the time that the timelines cover, or 0 if they show only a sample of their runs.
func (o *opened) horizon() time.Duration {
	if o.link.During != "" {
		return 0
	}
	return timelines.Horizon(o.runs)
}

// openRun is open for a call about one of the timelines.
func openRun(address string, index int) (*opened, error) {
	o, err := open(address)
	if err != nil {
		return nil, err
	}
	if index < 0 || index >= len(o.runs) {
		return nil, fmt.Errorf("run: %d is not allowed: want the index of one of the %d runs", index, len(o.runs))
	}
	return o, timelines.CheckCount(o.runs)
}

// canonical returns the link in its shortest form, without a digest.
func (o *opened) canonical() live.Link {
	l := o.link
	l.Settings, l.Version, l.Digest = live.LinkTo(o.spec).Settings, "", ""
	return l
}

// settings returns the settings of the canonical link, with other values for some of them.
func (o *opened) settings(changes ...weblink.Field) (fields []weblink.Field) {
	for _, s := range o.canonical().Settings {
		if !slices.ContainsFunc(changes, func(c weblink.Field) bool { return c.Name == s.Name }) {
			fields = append(fields, weblink.Field(s))
		}
	}
	return append(fields, changes...)
}
