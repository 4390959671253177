package webschedule

import (
	"context"
	"slices"
	"strings"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/protofile"
	"interleave/reports/render/seriesstyle"
)

// CompareRequest asks for the outcomes under a few other protocols, or under all.
type CompareRequest struct {
	Request
	Shown string `json:"shown"` // the protocol whose result is shown, which the few leave out
	All   bool   `json:"all"`
}

// Comparison has the outcomes under protocols with their default parameters.
type Comparison struct {
	Outcomes []Outcome `json:"outcomes"`
	// Total is the number of protocols in a comparison of all.
	Total int    `json:"total"`
	Note  string `json:"note"`
}

// maxCards is the number of other protocols that the view shows at once.
const maxCards = 5

func compare(ctx context.Context, r CompareRequest, progress webapi.Progress) (*Comparison, error) {
	in, err := read(r.Request)
	if err != nil {
		return nil, err
	}
	// As with simulate schedule --protocol all, a production system runs only if the user selects it.
	names := slices.DeleteFunc(in.protocols(), func(name string) bool {
		file := protofile.Named(name)
		return isSystem(name) || file != nil && file.Failure != ""
	})
	c := &Comparison{Total: len(names), Note: "Each protocol has its default parameters."}
	if slices.ContainsFunc(in.protocols(), isSystem) {
		c.Note += " The group “Production systems” is left out: choose one of those in the Protocol menu."
	}
	if !r.All {
		names = cardProtocols(in, r.Shown)
	}
	for i, name := range names {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		var outcome Outcome
		switch result, err := in.run(settings{protocol: name, retry: r.Retry && in.canRetry(name)}); {
		case err != nil:
			outcome.Headline = "Cannot run this input"
		case len(result.Runs) == 0:
			return &Comparison{}, nil
		default:
			outcome = result.Runs[0].outcome
		}
		outcome.Protocol, outcome.Title = name, comparedTitle(name)
		c.Outcomes = append(c.Outcomes, outcome)
		progress(float64(i+1) / float64(len(names)))
	}
	if !r.All {
		c.assignStyles()
	}
	return c, nil
}

// stricter lists the closest relatives that prevent a protocol's anomalies, where the favourites may lack them.
var stricter = map[string][]string{
	"rc": {"si", "ssi"}, "si": {"ssi"}, "postgres": {"ssi"}, "percolator": {"ssi"}, "occ-version": {"occ"},
}

// cardProtocols returns the few protocols to compare with the one that is shown.
func cardProtocols(in input, shown string) (names []string) {
	for _, name := range slices.Concat(stricter[shown], in.favourites()) {
		if name != shown && slices.Contains(in.protocols(), name) {
			names = appendNew(names, name)
		}
	}
	return names[:min(len(names), maxCards)]
}

// comparedTitle adds the default isolation level to the title of a protocol that has several.
func comparedTitle(protocol string) string {
	for _, p := range declaredParams(protocol) {
		if strings.HasSuffix(p.Name, "transaction_isolation") {
			return protocolTitle(protocol) + " (default: " + strings.ReplaceAll(p.Default, "-", " ") + ")"
		}
	}
	return protocolTitle(protocol)
}

// assignStyles gives each outcome the style that its protocol has everywhere, or none if that resembles another card's.
func (c *Comparison) assignStyles() {
	protocols := map[string]string{}
	for _, o := range c.Outcomes {
		protocols[o.Protocol] = o.Protocol
	}
	styles := seriesstyle.Assign(protocols)
	for i, o := range c.Outcomes {
		if style := styles[o.Protocol]; style == seriesstyle.Of(o.Protocol) {
			c.Outcomes[i].Style = new(webtext.NewStyle(style))
		}
	}
}
