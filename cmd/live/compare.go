package live

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/cmd/internal/timelines"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/steady"
	"interleave/internal/base/names"
	"interleave/internal/base/note"
	"interleave/internal/course/conflict"
	"interleave/internal/render/runtext"
	"interleave/reports"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/txnproto"
)

// transactionsInPicture is the number of uncontended transactions that fit in a row of a picture.
const transactionsInPicture = 30

// A Comparison is what the page shows of some runs.
type Comparison struct {
	Link    string    `json:"link"`    // to exactly these runs
	Command string    `json:"command"` // that repeats them
	Version string    `json:"version"`
	Same    Sameness  `json:"same"`    // as the link that was asked for says
	Theta   string    `json:"theta"`   // skew of the keys: 0 where all are alike
	SpanNS  int64     `json:"span_ns"` // of the first run
	Runs    []Run     `json:"runs"`
	Notes   []string  `json:"notes,omitempty"` // on the settings and the runs, each once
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
	SpanNS     int64     `json:"span_ns"` // the length of time that Picture shows
}

// A Page answers the questions of the web UI of version 0.5. It keeps its last comparison for Meet.
//
// Deprecated: The web UI no longer uses it. Run the result of [Link.Open] with [interleave/sim].
type Page struct {
	kept []*timelines.Recording
	link string // of the kept runs
}

// Compare executes the runs of a link. progress, which may be nil, receives the number of runs that are done.
func (p *Page) Compare(ctx context.Context, l Link, progress func(done, total float64)) (*Comparison, error) {
	s, runs, err := l.Open()
	if err != nil {
		return nil, err
	}
	if err := timelines.CheckCount(runs); err != nil {
		return nil, err
	}
	kept, results, spans := make([]*timelines.Recording, len(runs)), make([]*reports.Result, len(runs)), make([]time.Duration, len(runs))
	for i := range runs {
		kept[i], err = timelines.Record(ctx, runs, i, transactionsInPicture, func(fraction float64) {
			if progress != nil {
				progress(float64(i)+fraction, float64(len(runs)))
			}
		})
		if err != nil {
			return nil, err
		}
		results[i], spans[i] = kept[i].Result, kept[i].Span()
	}
	limits, caveats := timelines.Caveats(rank.Conclude(rank.ByThroughput, results))
	notes := timelines.Notes(s, results)
	c := &Comparison{
		Version: sim.Version, Same: l.Verdict(results), Theta: timelines.Theta(&runs[0]), Asked: l.Judge(s, results),
		Notes: slices.Concat(limits, caveats, notes.Notes, notes.MoreNotes),
	}
	differences, own := timelines.Differences(runs, results), runtext.OwnSettingsAmong(results)
	for i, span := range timelines.Align(spans, results) {
		kept[i].Shorten(span)
		c.Runs = append(c.Runs, describe(kept[i], differences[i], own[i]))
	}
	l.Settings = LinkTo(s).Settings
	c.SpanNS, c.Link, c.Command = c.Runs[0].SpanNS, l.Ran(results).String(), weblink.Command("run", l.settingFields())
	if l.point != "" {
		c.Command = results[0].Command
	}
	p.kept, p.link = kept, c.Link
	return c, nil
}

func describe(recording *timelines.Recording, differences []weblink.Field, own runtext.OwnSettings) Run {
	run, r := recording.Run, recording.Result
	d := Run{
		Name: run.Protocol + own.Qualifier, Protocol: run.Protocol, Qualifier: own.Qualifier, Differs: []Setting{},
		Throughput: r.Throughput, Commits: reports.FormatRate(r.Throughput), Aborts: reports.FormatShare(r.AbortRatio), Starved: r.StarvedCount,
		Digest: r.Digest, Promise: r.Isolation.Promised, Failed: timelines.Failure(r), SpanNS: recording.Span().Nanoseconds(),
	}
	d.Notes = slices.DeleteFunc([]string{timelines.WhyUnfinished(r), timelines.DescribeOwnSettings(r, own)}, func(n string) bool { return n == "" })
	for _, n := range r.TypedNotes() {
		d.Notes = append(d.Notes, webtext.Browser.Render(note.Message(n, *r.Messages())))
	}
	if steady.Of(r).NotSteady() {
		d.Commits, d.Unsteady = reports.Doubt+d.Commits, true
	}
	for _, f := range differences {
		d.Differs = append(d.Differs, Setting(f))
		d.Name += ", " + prefixOf(f.Name) + strings.ReplaceAll(f.Value, "\n", " ")
	}
	if protocol, ok := txnproto.ProtocolNamed(run.Protocol); ok {
		d.Help = protocol.Help
	}
	picture := timeline.Clients{From: recording.From, To: recording.To, Runs: []timeline.Lines{{
		Name: d.Name, Note: d.Commits + " txn/s", Clients: run.Clients, Attempts: recording.Attempts,
	}}}
	d.Picture = picture.Lines()
	return d
}

// prefixOf returns the name of a setting to put before its value, unless the value is clear without it.
func prefixOf(setting string) string {
	if setting == "distribution" || setting == "param" || setting == "network" || setting == "replication" {
		return ""
	}
	return names.Shown(setting) + " "
}

// A Meeting is a wait or an abort of T1, as a schedule on the keys that it shares with the transactions that caused it.
type Meeting struct {
	Schedule string `json:"schedule"`
	Protocol string `json:"protocol"`
	Told     string `json:"told"` // what happened in the run
}

// Meet returns the conflict at a place of the picture of the i-th run. across and down are fractions of its width and
// height. If across is negative, Meet chooses a conflict.
func (p *Page) Meet(i int, across, down float64) (*Meeting, error) {
	if i < 0 || i >= len(p.kept) {
		return nil, fmt.Errorf("run: %d is not allowed: want the index of one of the %d runs shown", i, len(p.kept))
	}
	var place *conflict.Place
	if across >= 0 {
		place = &conflict.Place{X: across, Y: down}
	}
	found, err := conflict.Find(p.kept[i].Run, &p.kept[i].Stretch, place)
	if err != nil {
		return nil, err
	}
	r, err := conflict.Reproduce(found)
	if err != nil {
		return nil, err
	}
	return &Meeting{Schedule: r.Schedule, Protocol: found.Protocol, Told: r.Story}, nil
}
