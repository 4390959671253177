package schedule

import (
	"slices"
	"strings"
)

// scheduleAfterPrograms returns the offset of a line "S: …" that follows lines "T1: …", or 0.
func scheduleAfterPrograms(text string) int {
	at, defined := 0, false
	for line := range strings.Lines(text[:min(len(text), maxHeader)]) {
		code := strings.TrimSpace(beforeComment(line))
		if defined && followsDefinitions().MatchString(code) && (strings.Contains(code, "(") || strings.HasSuffix(code, ":")) && !strings.Contains(code, ":=") {
			return at
		}
		at, defined = at+len(line), defined || definition().MatchString(code)
	}
	return 0
}

// programs reads the initial values and the transactions' programs above a schedule at an offset.
// It returns nil if they are only definitions, which say nothing about values.
func (t plainText) programs(to int) (*parser, error) {
	p := &parser{source: t.text, text: t.text[:to], tokens: t.tokens}
	err := p.cell(cell{})
	if err == nil && len(p.out.Ops) <= MaxOps {
		err = p.assignOwners()
	}
	computes := slices.ContainsFunc(p.out.Ops, func(op Op) bool { return op.Variable != "" || op.Value != nil })
	if !computes && p.out.Initial == nil && !strings.Contains(withoutComments(t.text[:to]), ":=") {
		return nil, nil
	}
	return p, err
}

// addPrograms gives the schedule the values and computations of the programs. A computation comes
// directly after the access that precedes it in its program.
func (p *parser) addPrograms() error {
	if p.programs == nil {
		return nil
	}
	programs, ops, spans := p.programs.out.Ops, p.out.Ops, p.spans
	p.out.Initial, p.out.Ops, p.spans = append(p.programs.out.Initial, p.out.Initial...), nil, nil
	next := map[Txn]int{} // in programs
	// advance copies the computations of op's transaction up to its next access, and returns that.
	advance := func(op Op) *Op {
		for ; next[op.Txn] < len(programs); next[op.Txn]++ {
			switch i := next[op.Txn]; {
			case programs[i].Txn != op.Txn:
			case programs[i].Kind == Compute:
				programs[i].At = op.At
				p.out.Ops, p.spans = append(p.out.Ops, programs[i]), append(p.spans, p.programs.spans[i])
			case programs[i].Item != "":
				return &programs[i]
			}
		}
		return nil
	}
	for i, op := range ops {
		defined := slices.ContainsFunc(programs, func(o Op) bool { return o.Txn == op.Txn })
		if defined && (op.Item != "" || op.Kind == Compute) {
			access := advance(op)
			if access == nil || access.Kind != op.Kind || access.Item != op.Item || op.Value != nil {
				return p.fail(spans[i].from, spans[i].to, "%v is not the next operation in the program of %v above", op.cited(), op.Txn)
			}
			op.Value, op.Variable = access.Value, access.Variable
			next[op.Txn]++
		}
		if p.out.Ops, p.spans = append(p.out.Ops, op), append(p.spans, spans[i]); op.Item != "" {
			advance(op)
		}
	}
	return nil
}
