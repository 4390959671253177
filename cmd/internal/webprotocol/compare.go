package webprotocol

import (
	"context"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webschedule"
	"interleave/cmd/internal/webwatch"
	"interleave/reports/render/label"
	"interleave/sim/pool"
)

// Comparison is the default one of the Watch view with the editor's protocol, as text.
type Comparison struct {
	Answer  string            `json:"answer"`
	Table   webschedule.Table `json:"table"`
	Notes   []string          `json:"notes"`
	Digest  string            `json:"digest"` // of the runs, as in a link of that view
	Command string            `json:"command"`
}

// shortRuns keeps the comparison within seconds in a browser.
const shortRuns = "&requests=2000"

// orderNote is needed because Pyodide has 32-bit hashes.
const orderNote = "For other settings or longer runs, download the code and use the command. It gives the same results, unless your code " +
	"depends on the order of a set of strings or tuples, which differs in a browser."

func (w *worker) compare(ctx context.Context, source Source, progress webapi.Progress) (*Comparison, error) {
	if source.File != "" {
		return nil, errNeedsEditor
	}
	protocol, _, err := w.load(source)
	if err != nil {
		return nil, err
	}
	var compared *webwatch.Comparison
	err = pool.CatchPanic(func() (err error) {
		compared, err = webwatch.CompareWithProgress(ctx, weblink.WithProtocols(weblink.DefaultWatch, protocol.Name)+shortRuns, progress)
		return err
	})
	if err != nil {
		return nil, err
	}
	summary := &compared.Summary
	fields, err := weblink.Parse(summary.Link)
	c := &Comparison{Command: summary.Command, Digest: weblink.Value(fields, "digest"), Notes: summary.Caveats}
	for _, sentence := range summary.Answer {
		for _, phrase := range sentence {
			c.Answer += phrase.Text
		}
		c.Answer += " "
	}
	c.Table.Heads = []string{"Protocol"}
	for _, m := range summary.Metrics {
		c.Table.Heads = append(c.Table.Heads, m.Name)
	}
	for i, o := range compared.Outcomes {
		title := label.ProtocolTitle(compared.Plan.Cards[i].Protocol)
		row := []webschedule.Cell{{Phrase: webschedule.Phrase{Text: title}}}
		for _, reading := range o.Readings {
			row = append(row, webschedule.Cell{Phrase: webschedule.Phrase{Text: reading.Text + " " + reading.Unit}})
		}
		if o.Failure != "" { // Its numbers mean nothing.
			row = append(row[:1], webschedule.Cell{Phrase: webschedule.Phrase{Text: "failed", Tone: webschedule.Bad}})
			c.Notes = append(c.Notes, o.Failure)
		}
		c.Table.Rows = append(c.Table.Rows, row)
	}
	c.Notes = append(c.Notes, orderNote)
	return c, err
}
