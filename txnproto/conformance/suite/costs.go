package suite

import (
	"cmp"
	"fmt"

	"interleave/internal/base/registry"
	"interleave/txnproto"
	"interleave/txnproto/conformance/draws"
	"interleave/txnproto/internal/mockhost"
)

// costs checks those that a protocol accounts for itself. The engine charges the others, which every run on a cluster checks.
func (x explorer) costs() error {
	return cmp.Or(x.countsChecks(), x.declaresTimestamps())
}

// declaresTimestamps leaves the built-in protocols to their sources, and allows their variants the same timestamps. Aria numbers
// the transactions of a batch without an oracle.
func (x explorer) declaresTimestamps() error {
	missing := draws.Undeclared(x.p)
	if original, known := txnproto.ProtocolNamed(x.p.Name); known && isBuiltin(original) {
		missing &^= draws.Undeclared(original)
	}
	if missing != 0 {
		return fmt.Errorf("%s decides conflicts by timestamps that it gets for free: declare %s", x.p.Name,
			mockhost.Term(x.p, "in Protocol.Draws that it draws one "+missing.String(), "timestamps"))
	}
	return nil
}

func (x explorer) countsChecks() error {
	p := x.p
	if p.Avoids[txnproto.CostCheckCPU] != "" || x.isCoarse() {
		return nil
	}
	rows := []txnproto.Key{1, 2, 5, 7, 8, 10, 11, 13}
	var program ops
	for _, k := range rows {
		program = append(program, write(k))
	}
	d := x.newExecution(scheduleOf(1, program))
	if d.Run() != nil || len(d.History) == 0 {
		return notExercised("no transaction commits")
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
