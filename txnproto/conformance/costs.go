package conformance

import (
	"fmt"

	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/internal/mockhost"
)

// countsChecks checks the one cost that a controller accounts for itself. The engine charges the others,
// which every run on a cluster checks.
func countsChecks(p *txnproto.Protocol) error {
	params, err := txnproto.NewParams(p.Name, p.Params, nil)
	if err != nil || p.Avoids[txnproto.CostCheckCPU] != "" || p.Coarse != nil && p.Coarse(params) > 0 {
		return err
	}
	rows := present()
	var program ops
	for _, k := range rows {
		program = append(program, write(k))
	}
	d := mockhost.NewDriver(mockhost.Config{Protocol: p, Shards: 1, Keys: keys, Present: rows})
	if _, err := d.Alone(1, program); err != nil {
		return err
	}
	if checks := d.Shards[0].Stats().Checks; checks < uint64(len(rows)) {
		return fmt.Errorf("%s counted %d checks for a transaction that wrote %d rows, so it runs too fast: %s", p.Name, checks, len(rows),
			mockhost.Term(p, "add one to Host.Stats().Checks for each row, or declare the reason in Protocol.Avoids", "count one check for each row"))
	}
	return nil
}

func isBuiltin(p *txnproto.Protocol) bool {
	registered, _ := txnproto.ProtocolNamed(p.Name)
	_, external := registry.Extended(registry.Protocol, p.Name)
	return p == registered && !external
}
