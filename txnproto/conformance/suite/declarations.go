package suite

import (
	"errors"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/internal/mockhost"
)

// A declaration is a value of Protocol.Reads or Protocol.Writes. Its zero value is the default of either.
type declaration struct {
	inGo, inFile string
	reads        txnproto.ReadRule
	dropReadOnly bool
	writes       txnproto.WriteRule
}

var (
	// readDeclarations are those that a file can make, from the one that saves most.
	readDeclarations = []declaration{
		{inGo: "Reads: ReadsFinal, DropReadOnly: true", inFile: `reads="final"`, reads: txnproto.ReadsFinal, dropReadOnly: true},
		{inGo: "Reads: ReadsLocked, DropReadOnly: true", inFile: `reads="locked"`, reads: txnproto.ReadsLocked, dropReadOnly: true},
		{inGo: "Reads: ReadsValidated", inFile: `reads="validated"`, reads: txnproto.ReadsValidated},
	}
	writesDeferrable = declaration{inGo: "Writes: WritesDeferrable", inFile: `writes="deferrable"`, writes: txnproto.WritesDeferrable}
	writesAtPrepare  = declaration{inGo: "Writes: WritesAtPrepare", inFile: `writes="at-prepare"`, writes: txnproto.WritesAtPrepare}
)

// applyReads returns p with the declaration in place of its own for reads.
func (d declaration) applyReads(p *txnproto.Protocol) *txnproto.Protocol {
	q := *p
	q.Reads, q.DropReadOnly = d.reads, d.dropReadOnly
	return &q
}

// declarations returns those for reads and writes that the protocol lacks, and with which it passes together. It prefers
// one for writes, since without it a protocol cannot run with buffered writes at all.
func (x explorer) declarations() (names []string) {
	p := x.under
	if isBuiltin(x.p) || p.System != nil || p.Sequenced {
		return nil
	}
	x.search.Schedules = max(x.search.Schedules, property.DefaultSearch.Schedules) // A shorter one would name unsafe declarations.
	forWrites, forReads := []declaration{{writes: p.Writes}}, []declaration{{reads: p.Reads, dropReadOnly: p.DropReadOnly}}
	if p.Writes == txnproto.WritesImmediate && !p.ComputesCommitTS && !p.Declares {
		forWrites = slices.Insert(forWrites, 0, x.declarationForWrites())
	}
	if p.Reads == txnproto.ReadsAsked {
		forReads = slices.Concat(x.declarationsForReads(), forReads)
	}
	for _, writes := range forWrites {
		for _, reads := range forReads {
			names = slices.DeleteFunc([]string{reads.name(p), writes.name(p)}, func(name string) bool { return name == "" })
			candidate := reads.applyReads(p)
			candidate.Writes, candidate.Adapt = writes.writes, nil
			if len(names) > 0 && x.of(candidate).passes() {
				return names
			}
		}
	}
	return nil
}

func (d declaration) name(p *txnproto.Protocol) string { return mockhost.Term(p, d.inGo, d.inFile) }

// declarationsForReads leaves out those that misdescribe the protocol, even if they would pass.
func (x explorer) declarationsForReads() []declaration {
	file, locks := protofile.Named(x.p.Name), !x.grants("r1(k0) w2(k0) a1 a2")
	return slices.DeleteFunc(slices.Clone(readDeclarations), func(d declaration) bool {
		return d.reads == txnproto.ReadsFinal && locks || d.reads == txnproto.ReadsValidated && file != nil && !file.Prepares
	})
}

func (x explorer) declarationForWrites() declaration {
	if x.grants("b1 b2 rmw1(k0) w2(k0) a1 a2") && x.grants("b1 b2 rmw2(k0) w1(k0) a1 a2") {
		return writesAtPrepare
	}
	return writesDeferrable
}

// grants reports whether the protocol grants all operations of some steps at once.
func (x explorer) grants(steps string) bool {
	e, err := x.try(mockhost.Schedule{Shards: 1, Steps: mockhost.MustParseSteps(steps)})
	return err == nil && !slices.ContainsFunc(e.Decisions(), func(d mockhost.Decision) bool { return !d.Answer.IsGranted() })
}

// passes runs all checks that a declaration can affect.
func (x explorer) passes() bool {
	x.terse, x.searched = true, new(*x.searched)
	for _, c := range x.checks() {
		if c.property == propertyStarvation || c.property == propertyCosts {
			continue
		}
		if err := c.runGuarded(); err != nil && !errors.As(err, new(notExercised)) {
			return false
		}
	}
	return true
}
