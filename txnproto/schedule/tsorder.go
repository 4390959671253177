package schedule

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// TimestampTrace is a run of textbook timestamp ordering, which never waits and sets an item's
// write timestamp at the write.
type TimestampTrace struct {
	Steps []TimestampStep  `json:"steps"`            // the last decision on each operation
	Final []ItemTimestamps `json:"final_timestamps"` // the timestamps of the items at the end
}

// TimestampOutcome is what textbook timestamp ordering does with an operation.
type TimestampOutcome string

// The outcomes.
const (
	OpAccepted TimestampOutcome = "accepted"
	OpIgnored  TimestampOutcome = "ignored"  // by the Thomas write rule
	OpRejected TimestampOutcome = "rejected" // its transaction is rolled back
	OpNotRun   TimestampOutcome = "not run"  // its transaction has been rolled back
	OpDelayed  TimestampOutcome = "delayed"  // it still waits at the end, which only strict rules allow
)

// TimestampStep is one operation of a TimestampTrace.
type TimestampStep struct {
	Number  int              `json:"number"`      // the position in the schedule, from 1
	Txn     Txn              `json:"transaction"` // the transaction
	Op      string           `json:"op"`          // the operation as text
	Outcome TimestampOutcome `json:"outcome"`     // the decision
	// Comparison is why it is ignored or rejected: TS(T1)=3 < RTS(x)=8.
	Comparison string `json:"comparison,omitempty"`
	// Sets are the timestamps that it raises: RTS(x)=8.
	Sets []string `json:"sets,omitempty"`

	access, setBy int // the accesses that Comparison compares
}

// ItemTimestamps are the read and write timestamps of an item.
type ItemTimestamps struct {
	Item  Item   `json:"item"` // the item
	Read  uint64 `json:"rts"`  // its read timestamp
	Write uint64 `json:"wts"`  // its write timestamp
}

// FinalText lists the final timestamps: RTS(x)=8 WTS(x)=3, RTS(y)=0 WTS(y)=8.
func (t *TimestampTrace) FinalText() string {
	list := make([]string, len(t.Final))
	for i, f := range t.Final {
		list[i] = f.text()
	}
	return strings.Join(list, ", ")
}

// TraceTimestampOrder runs s through basic timestamp ordering, with or without the Thomas write rule.
func TraceTimestampOrder(s *Schedule, thomas bool) *TimestampTrace {
	return analyse(s).timestampTrace(thomas)
}

// timestampTrace follows Bernstein, Hadzilacos and Goodman, section 4.2: a read is too late when a
// younger transaction has written the item, a write when a younger one has read or written it. With
// thomas, a write that only a younger write has overtaken is skipped (Thomas, "A majority consensus
// approach to concurrency control", ACM TODS 4(2), 1979). A rejected transaction is not restarted,
// and the timestamps that it has set on items stay.
func (a *analysis) timestampTrace(thomas bool) *TimestampTrace {
	type stamp struct {
		name   string // RTS(x)
		ts     uint64
		access int // that set it, or initial
	}
	var read, write []stamp
	for _, item := range a.items {
		var in ItemTimestamps
		if i := slices.IndexFunc(a.s.InitialTimestamps, func(t ItemTimestamps) bool { return t.Item == item }); i >= 0 {
			in = a.s.InitialTimestamps[i]
		}
		read = append(read, stamp{"RTS(" + string(item) + ")", in.Read, initial})
		write = append(write, stamp{"WTS(" + string(item) + ")", in.Write, initial})
	}
	stamps, aborted := map[Txn]Timestamp{}, map[Txn]bool{}
	for _, m := range a.members {
		stamps[m.txn] = Timestamp{m.txn, a.s.Timestamp(m.txn)}
	}
	trace, i := &TimestampTrace{Final: []ItemTimestamps{}}, 0
	for n, op := range a.s.Ops {
		step := TimestampStep{Number: n + 1, Txn: op.Txn, Op: op.String(), Outcome: OpAccepted}
		if aborted[op.Txn] {
			step.Outcome = OpNotRun
		}
		ts := stamps[op.Txn]
		late := func(outcome TimestampOutcome, s *stamp) {
			step.Outcome, step.Comparison, step.access, step.setBy = outcome, fmt.Sprintf("%v < %s=%d", ts, s.name, s.ts), i, s.access
			aborted[op.Txn] = outcome == OpRejected
		}
		raise := func(s *stamp) {
			if ts.Value > s.ts {
				step.Sets = append(step.Sets, fmt.Sprintf("%s=%d", s.name, ts.Value))
			}
			s.ts, s.access = ts.Value, i
		}
		for ; i < len(a.acc) && a.acc[i].step == n; i++ {
			x := a.acc[i]
			switch r, w := &read[x.item], &write[x.item]; {
			case aborted[op.Txn]:
			case x.write && ts.Value < r.ts:
				late(OpRejected, r)
			case x.write && ts.Value < w.ts && thomas:
				late(OpIgnored, w)
			case ts.Value < w.ts:
				late(OpRejected, w)
			case x.write:
				raise(w)
			case ts.Value > r.ts:
				raise(r)
			}
		}
		trace.Steps = append(trace.Steps, step)
	}
	for it, item := range a.items {
		trace.Final = append(trace.Final, ItemTimestamps{item, read[it].ts, write[it].ts})
	}
	return trace
}

// timestampOrder summarizes the trace.
func (a *analysis) timestampOrder(thomas bool) Finding {
	trace, f := a.timestampTrace(thomas), Finding{Class: TimestampOrdering, Holds: Yes}
	if thomas {
		f.Class = ThomasWriteRule
	}
	var events []string
	for _, s := range trace.Steps {
		if s.Comparison != "" {
			origin := "its initial value"
			if s.setBy != initial {
				origin = "set by " + a.at(s.setBy)
			}
			events = append(events, fmt.Sprintf("%s is %s because %s, %s", a.at(s.access), s.Outcome, s.Comparison, origin))
		}
		if s.Outcome == OpRejected {
			f.Holds = No
		}
	}
	if events == nil {
		order := a.s.Txns()
		slices.SortFunc(order, func(x, y Txn) int { return cmp.Compare(a.s.Timestamp(x), a.s.Timestamp(y)) })
		events = []string{"all conflicts follow the timestamp order " + JoinTxns(order, ", ")}
	} else if a.s.Timestamps == nil {
		events[len(events)-1] += " (timestamps in order of first operation)"
	}
	if a.s.Timestamps != nil && len(a.items) > 0 {
		events = append(events, "at the end, "+trace.FinalText())
	}
	f.Because = strings.Join(events, "; ")
	return f
}
