package spec

import (
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/settings"
	"interleave/txnproto"
	"interleave/txnproto/engine/execmode"
)

// RecordOf returns what the result of r stores beside the values of its settings. If the run's protocol is not
// registered, the record has no traits.
func RecordOf(r *Run) settings.Record {
	record := settings.Record{Request: RequestOf(r)}
	for i := range fieldTable {
		if f := &fieldTable[i]; !meetsAll(r, f.requires) {
			record.Unused = append(record.Unused, f.Name)
		}
	}
	if p, ok := txnproto.ProtocolNamed(r.Protocol); ok {
		record.Chosen, record.Traits = chosenBy(p, r), TraitsOf(p)
	}
	return record
}

// RequestOf says how r was asked for. Its changes are the flags of Run.CommandStating with the same further settings.
func RequestOf(r *Run, stated ...string) settings.Request {
	request := settings.Request{Given: r.Given()}
	for _, flag := range commandLineOf(r, stated...).flags {
		request.Changed = append(request.Changed, settings.Assignment{Name: flag.name, Value: flag.value})
	}
	return request
}

// chosenBy returns the protocol's own defaults that are in effect in r, or nil if there are none.
func chosenBy(p *txnproto.Protocol, r *Run) (chosen map[string]string) {
	for i := range fieldTable {
		f := &fieldTable[i]
		own := p.Defaults[f.Name]
		if f.Name == "clock-skew" && f.defaultIn(r) != settingtable.Default(f.Name) { // A system assumes imperfect clocks.
			own = f.defaultIn(r)
		}
		if own == "" || !f.usedIn(r) || f.get(r) != own {
			continue
		}
		if chosen == nil {
			chosen = map[string]string{}
		}
		chosen[f.Name] = own
	}
	return chosen
}

// TraitsOf returns what the analysis of results needs to know about a protocol.
func TraitsOf(p *txnproto.Protocol) settings.Traits {
	t := settings.Traits{
		ReleasesEarly:     execmode.ReleasesEarly(p),
		Unbuffered:        execmode.WhyUnbuffered(p) != "",
		AvoidsReplication: p.Avoids[txnproto.CostReplication] != "",
	}
	for i := range p.Params {
		if p.Params[i].UnlimitedAtZero {
			t.UnlimitedAtZero = append(t.UnlimitedAtZero, p.Params[i].Name)
		}
	}
	return t
}
