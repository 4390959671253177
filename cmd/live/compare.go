package live

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/cmd/internal/webtext"
	"interleave/internal/base/zones"
	"interleave/internal/render/runtext"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/event"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	// mostRuns are all protocols under two settings: beyond, a browser becomes slow.
	mostRuns = 50
	// mostSpan is the stretch of time that the picture shows, unless the runs are shorter.
	mostSpan = 200 * time.Millisecond
	// faultSpan is as much of runs with faults: an election takes a second or two.
	faultSpan = 2500 * time.Millisecond
)

// A Comparison is what the page shows of some runs.
type Comparison struct {
	Link    string    `json:"link"`    // to exactly these runs
	Command string    `json:"command"` // that makes the first of them
	Version string    `json:"version"`
	Same    Sameness  `json:"same"`  // as the link that was asked for says
	Theta   string    `json:"theta"` // skew of the keys: 0 where all are alike
	SpanNS  int64     `json:"span_ns"`
	Runs    []Run     `json:"runs"`
	Notes   []string  `json:"notes,omitempty"` // on the settings, such as runs that were skipped
	Asked   *Exercise `json:"asked,omitempty"` // by a link that is an exercise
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
}

// beside is the recorder of a run that goes on to its end.
type beside struct{ *timeline.Stretch }

// Enough implements timeline.Keeper.
func (beside) Enough(event.Time, event.Time) bool { return false }

// A Page is what one page has asked for. It keeps the last comparison, so that the page
// can ask for what happened at a place of the picture.
type Page struct {
	kept []played
	span time.Duration
}

// played is a run with what its clients did.
type played struct {
	run      spec.Run
	attempts []*timeline.Attempt
	from     event.Time
}

// Open returns the spec and the runs of a link, or the reason why the web UI rejects it.
func (l Link) Open() (*spec.Spec, []spec.Run, error) {
	s, err := l.Spec()
	if err != nil {
		return nil, nil, err
	}
	runs, err := s.Expand()
	if err == nil && len(runs) > mostRuns {
		err = fmt.Errorf("link: the settings expand to %d runs: want at most %d in the web UI", len(runs), mostRuns)
	}
	return s, runs, err
}

// Compare carries out the runs of a link. Progress is told how much of how many parts is
// done; it may be nil.
func (p *Page) Compare(ctx context.Context, l Link, progress func(done, total float64)) (*Comparison, error) {
	s, runs, err := l.Open()
	if err != nil {
		return nil, err
	}
	c := &Comparison{Version: sim.Version}
	for _, note := range s.Notes() {
		c.Notes = append(c.Notes, webtext.ForBrowser(note))
	}
	longest := mostSpan
	if slices.ContainsFunc(runs, func(r spec.Run) bool { return r.HasFaults() }) {
		longest = faultSpan
	}
	var results []*reports.Result
	var kept []played
	for i := range runs {
		from := event.Time(runs[i].Warmup)
		stretch := &timeline.Stretch{From: from, To: from.Add(longest)}
		opt := sim.Options{Timeline: timeline.New(beside{stretch})}
		if progress != nil {
			opt.Progress = func(done, total int64) {
				progress(float64(i)+float64(done)/float64(max(total, 1)), float64(len(runs)))
			}
		}
		r, err := sim.Run(ctx, runs[i], opt)
		if err != nil {
			return nil, err
		}
		results, kept = append(results, r), append(kept, played{runs[i], stretch.Attempts, from})
	}
	differ, own := differences(runs, results), runtext.OwnSettingsAmong(results)
	for i, r := range results {
		c.Runs = append(c.Runs, describe(&runs[i], differ[i], own[i], r))
	}
	if c.Theta = runs[0].Get("theta"); c.Theta == "" || runs[0].Get("distribution") == "uniform" {
		c.Theta = "0"
	}
	p.kept, p.span = kept, span(results, longest)
	c.SpanNS = p.span.Nanoseconds()
	p.draw(c)
	c.Command, c.Same = results[0].Command, l.Verdict(results)
	c.Asked = l.Judge(s, results)
	made := LinkTo(s)
	made.Task = l.Task
	c.Link = made.Ran(results).String()
	return c, nil
}

func describe(run *spec.Run, differs []Setting, own runtext.OwnSettings, r *reports.Result) Run {
	d := Run{
		Name: run.Protocol + own.Qualifier, Protocol: run.Protocol, Qualifier: own.Qualifier, Differs: differs, Throughput: r.Throughput, Commits: reports.FormatRate(r.Throughput), Aborts: reports.FormatShare(r.AbortRatio),
		Starved: r.StarvedCount, Digest: r.Digest, Promise: r.Isolation.Promised, Notes: []string{},
	}
	if why := runtext.Uncommitted(r); why != "" {
		d.Notes = append(d.Notes, why)
	}
	if own.Others != nil {
		d.Notes = append(d.Notes, run.Protocol+" runs with "+strings.Join(own.Others, ", "))
	}
	for _, note := range r.Notes {
		d.Notes = append(d.Notes, webtext.ForBrowser(note))
	}
	if r.Unsteady != "" {
		d.Commits, d.Unsteady = reports.Doubt+d.Commits, true
	}
	if r.Verdict == reports.VerdictOK && r.Committed+r.RolledBack+r.GivenUp == 0 && runtext.Uncommitted(r) == "" {
		d.Notes = append(d.Notes, "no request finished in the measurement window: the run is too short")
	}
	for _, set := range differs {
		d.Name += ", " + words(set.Name) + strings.ReplaceAll(set.Value, "\n", " ")
	}
	if protocol, ok := txnproto.ProtocolNamed(run.Protocol); ok {
		d.Help = protocol.Help
	}
	if r.Verdict.Failed() {
		d.Failed = string(r.Verdict) + ": " + webtext.ForBrowser(r.Why)
	}
	return d
}

// span is how much time the picture shows: less than most where runs end before.
func span(results []*reports.Result, most time.Duration) time.Duration {
	longest := time.Duration(0)
	for _, r := range results {
		longest = max(longest, time.Duration(r.WindowNS))
	}
	return max(min(longest, most), time.Nanosecond)
}

func (p *Page) draw(c *Comparison) {
	for i := range p.kept {
		k := &p.kept[i]
		picture := timeline.Clients{From: k.from, To: k.from.Add(p.span), Runs: []timeline.Lines{{
			Name: c.Runs[i].Name, Note: c.Runs[i].Commits + " txn/s", Clients: k.run.Clients, Attempts: k.attempts,
		}}}
		c.Runs[i].Picture = picture.Lines()
	}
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
	return setting + " "
}
