package live

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/names"
	"interleave/internal/base/zones"
	"interleave/internal/render/runtext"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// maxTimelines is the number of timelines beyond which a browser becomes slow.
const maxTimelines = 50

// A Comparison is what the page shows of some runs.
type Comparison struct {
	Link    string   `json:"link"`    // to exactly these runs
	Command string   `json:"command"` // that repeats them
	Version string   `json:"version"`
	Same    Sameness `json:"same"`    // as the link that was asked for says
	Theta   string   `json:"theta"`   // skew of the keys: 0 where all are alike
	SpanNS  int64    `json:"span_ns"` // of the first run
	Runs    []Run    `json:"runs"`
	Notes   []string `json:"notes,omitempty"` // on the settings and the runs, each once
	// MoreNotes has the remarks on single runs whose kind already occurs in Notes.
	MoreNotes []string `json:"more_notes,omitempty"`
	// NamesSettings reports that a note refers to a setting.
	NamesSettings bool      `json:"names_settings,omitempty"`
	Asked         *Exercise `json:"asked,omitempty"` // by a link that is an exercise
}

// A Run is one run on the page.
type Run struct {
	Name       string    `json:"name"` // its protocol, and what else differs between the runs
	Protocol   string    `json:"protocol"`
	Qualifier  string    `json:"qualifier,omitempty"` // follows the protocol; see runtext.OwnSettings
	Differs    []Setting `json:"differs"`             // between the runs, besides the protocol
	Help       string    `json:"help"`                // what the protocol is
	Throughput float64   `json:"throughput"`
	Commits    string    `json:"commits"` // a second
	Aborts     string    `json:"aborts"`  // share of attempts
	Starved    uint64    `json:"starved"`
	Digest     string    `json:"digest"`
	Promise    string    `json:"promise"`
	Failed     string    `json:"failed,omitempty"`   // what was broken
	Unsteady   bool      `json:"unsteady,omitempty"` // too short, or not in steady state
	Notes      []string  `json:"notes"`
	Picture    string    `json:"picture"` // SVG: a line for each client
	SpanNS     int64     `json:"span_ns"` // the length of time that Picture shows
}

// A Page is what one page has asked for. It keeps the last comparison, so that the page
// can ask for what happened at a place of the picture.
type Page struct {
	kept []played
	link string // of the kept runs
}

// played is a run with what its clients did.
type played struct {
	run spec.Run
	*recorder
}

// Open returns the spec and the runs of a link, or the reason why the web UI rejects it.
func (l Link) Open() (*spec.Spec, []spec.Run, error) {
	s, err := l.Spec()
	if err != nil {
		return nil, nil, err
	}
	runs, err := s.Expand()
	if err != nil {
		return s, nil, err
	}
	if len(runs) > weblink.MaxRuns || l.Goal != "" && len(runs) > maxTimelines {
		return s, runs, fmt.Errorf("link: the settings expand to %d runs: want at most %d in the web UI, or %d in an exercise", len(runs), weblink.MaxRuns, maxTimelines)
	}
	if l.point == "" {
		return s, runs, nil
	}
	i, err := strconv.Atoi(l.point)
	if err != nil || i < 0 || i >= len(runs) {
		return s, nil, fmt.Errorf("link: point %q is not allowed: want the index of one of the %d runs", l.point, len(runs))
	}
	return s, runs[i : i+1], nil
}

// needsChart reports whether a link is better shown as a chart than as timelines: it has many runs, or it sweeps a
// number. An exercise is judged on its timelines.
func (l Link) needsChart() bool {
	s, runs, err := l.Open()
	if err != nil || l.Goal != "" || l.point != "" {
		return false
	}
	return len(runs) > maxTimelines || slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool {
		numeric := f.Kind == spec.KindWhole || f.Kind == spec.KindNumber || f.Kind == spec.KindDuration || f.Kind == spec.KindDist
		return numeric && (len(s.Texts(f.Name)) > 1 || f.Kind != spec.KindDist && strings.Contains(s.Get(f.Name), ","))
	})
}

// Compare carries out the runs of a link. Progress is told how much of how many parts is
// done; it may be nil.
func (p *Page) Compare(ctx context.Context, l Link, progress func(done, total float64)) (*Comparison, error) {
	s, runs, err := l.Open()
	if err != nil {
		return nil, err
	}
	if len(runs) > maxTimelines {
		return nil, fmt.Errorf("link: the settings expand to %d runs: want at most %d timelines", len(runs), maxTimelines)
	}
	c := &Comparison{Version: sim.Version}
	var minSpan time.Duration
	if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.HasFaults() }) {
		minSpan = faultSpan
	}
	var results []*reports.Result
	var kept []played
	for i := range runs {
		recorder := newRecorder(&runs[i])
		opt := sim.Options{Timeline: timeline.New(recorder)}
		if progress != nil {
			opt.Progress = func(done, total int64) {
				progress(float64(i)+float64(done)/float64(max(total, 1)), float64(len(runs)))
			}
		}
		r, err := sim.Run(ctx, runs[i], opt)
		if err != nil {
			return nil, err
		}
		recorder.shorten(max(spanOf(&runs[i], r), minSpan))
		results, kept = append(results, r), append(kept, played{runs[i], recorder})
	}
	differ, own := differences(runs, results), runtext.OwnSettingsAmong(results)
	for i, r := range results {
		c.Runs = append(c.Runs, describe(&runs[i], differ[i], own[i], r))
	}
	notes := listNotes(s, results, own)
	c.Notes, c.MoreNotes, c.NamesSettings = notes.Notes, notes.MoreNotes, notes.NamesSettings
	if c.Theta = runs[0].Get("theta"); c.Theta == "" || runs[0].Get("distribution") == "uniform" {
		c.Theta = "0"
	}
	alignSpans(kept, results)
	p.kept = kept
	p.draw(c)
	c.Same, c.Asked = l.Verdict(results), l.Judge(s, results)
	made := LinkTo(s)
	made.Task, made.point = l.Task, l.point
	if c.Command = weblink.Command("run", made.settingFields()); l.point != "" {
		c.Command = results[0].Command
	}
	c.Link = made.Ran(results).String()
	p.link = c.Link
	return c, nil
}

// listNotes returns the notes on the settings and on the runs. own has an element for each result.
func listNotes(s *spec.Spec, results []*reports.Result, own []runtext.OwnSettings) (list webtext.NoteList) {
	list.Add(s.NoteMessages()...)
	w := runtext.Writer{Set: runset.New(results)}
	list.AddText(w.Describe(whyUnfinished)...)
	for i, r := range results {
		if text := describeOwnSettings(r, own[i]); text != "" {
			list.AddText(text)
		}
	}
	list.AddResults(results)
	return list
}

// whyUnfinished explains a run in which the requests of some class do not finish. It returns "" for other runs.
func whyUnfinished(r *reports.Result) string {
	why := runtext.Uncommitted(r)
	if why == "" && r.Verdict == reports.VerdictOK && r.Committed+r.RolledBack+r.GivenUp == 0 {
		return "no request finished in the measurement window: the run is too short"
	}
	return why
}

// describeOwnSettings names the settings of a run's protocol that its label does not show, or returns "".
func describeOwnSettings(r *reports.Result, own runtext.OwnSettings) string {
	if own.Others == nil {
		return ""
	}
	return r.Protocol() + " runs with " + strings.Join(own.Others, ", ")
}

func describe(run *spec.Run, differs []Setting, own runtext.OwnSettings, r *reports.Result) Run {
	d := Run{
		Name: run.Protocol + own.Qualifier, Protocol: run.Protocol, Qualifier: own.Qualifier, Differs: differs, Throughput: r.Throughput, Commits: reports.FormatRate(r.Throughput), Aborts: reports.FormatShare(r.AbortRatio),
		Starved: r.StarvedCount, Digest: r.Digest, Promise: r.Isolation.Promised, Notes: []string{},
	}
	for _, text := range []string{whyUnfinished(r), describeOwnSettings(r, own)} {
		if text != "" {
			d.Notes = append(d.Notes, text)
		}
	}
	for _, n := range r.TypedNotes() {
		d.Notes = append(d.Notes, webtext.Browser.Render(n.Message(*r.Messages())))
	}
	if r.Unsteady != "" {
		d.Commits, d.Unsteady = reports.Doubt+d.Commits, true
	}
	for _, set := range differs {
		d.Name += ", " + words(set.Name) + strings.ReplaceAll(set.Value, "\n", " ")
	}
	if protocol, ok := txnproto.ProtocolNamed(run.Protocol); ok {
		d.Help = protocol.Help
	}
	if r.Verdict.Failed() {
		d.Failed = string(r.Verdict) + ": " + webtext.Browser.Render(r.Messages().Lookup(r.Why))
	}
	return d
}

func (p *Page) draw(c *Comparison) {
	for i := range p.kept {
		k := &p.kept[i]
		picture := timeline.Clients{From: k.From, To: k.To, Runs: []timeline.Lines{{
			Name: c.Runs[i].Name, Note: c.Runs[i].Commits + " txn/s", Clients: k.run.Clients, Attempts: k.Attempts,
		}}}
		c.Runs[i].Picture, c.Runs[i].SpanNS = picture.Lines(), k.span().Nanoseconds()
	}
	c.SpanNS = c.Runs[0].SpanNS
}

// differences returns the settings of each run that are not the same in all, but for the
// protocol and its own settings.
func differences(runs []spec.Run, results []*reports.Result) [][]Setting {
	all := make([][]Setting, len(runs))
	for i := range all {
		all[i] = []Setting{}
	}
	for _, setting := range spec.RunSettings() {
		values, distinct := make([]string, len(runs)), map[string]bool{}
		for i := range runs {
			if !impliedByProtocol(&runs[i], setting) {
				values[i] = runs[i].Get(setting)
				distinct[values[i]] = true
			}
		}
		if len(distinct) < 2 || setting == "protocol" || isProtocolDefault(setting, runs, results) {
			continue
		}
		for i, value := range values {
			if zones.IsMatrix(value) {
				value = zones.Label(value)
			}
			if value != "" {
				all[i] = append(all[i], Setting{setting, value})
			}
		}
	}
	return all
}

// isProtocolDefault reports whether a protocol has its own default for a setting that is not swept.
func isProtocolDefault(setting string, runs []spec.Run, results []*reports.Result) bool {
	own, values := false, map[string]string{}
	for i := range runs {
		r := &runs[i]
		if value, seen := values[r.Protocol]; seen && value != r.Get(setting) {
			return false
		}
		values[r.Protocol] = r.Get(setting)
		own = own || results[i].Execution != nil && results[i].Execution.Defaults[setting] != ""
	}
	return own
}

// impliedByProtocol reports whether a system fixes the setting, or it is the skew of clocks that are not used.
func impliedByProtocol(r *spec.Run, setting string) bool {
	return r.FixedSettings()[setting] != "" || setting == "clock-skew" && r.Get("timestamps") != "clock"
}

// words is the name of a setting in front of its value, where that does not speak for itself.
func words(setting string) string {
	if setting == "distribution" || setting == "param" || setting == "network" || setting == "replication" {
		return ""
	}
	return names.Shown(setting) + " "
}
