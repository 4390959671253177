package mockhost

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/units"
	"interleave/txnproto"
)

// The limits of a schedule that is read. They leave room for one of the shape HotRows.
const maxScheduleShards, maxScheduleTxns, maxScheduleSteps = minKeys, hotRowTxns + 1000, 200_000

var stepNames = [NumStepKinds]string{
	StepBegin: "b", StepCommit: "c", StepAbort: "a", StepRetry: "retry", StepAbandon: "abandon", StepDecide: "decide", StepFlush: "flush",
	StepPrepare: "prepare", StepInstall: "install", StepFinish: "finish", StepLeader: "leader", StepDeliver: "deliver", StepTick: "tick",
}

var modeNames = [...]string{"buffered", "pipelined", "read-only", "skewed", "coarse", "delays"}

// modes returns the fields that modeNames stand for.
func (s *Schedule) modes() [len(modeNames)]*bool {
	return [...]*bool{&s.Buffered, &s.Pipelined, &s.ReadOnly, &s.Skewed, &s.Coarse, &s.Delays}
}

// String returns the schedule as ParseSchedule reads it:
//
//	cluster(2,buffered): r1(k0) w1(k1) prepare1(s1) leader(s2) c1
func (s Schedule) String() string {
	var text strings.Builder
	fmt.Fprint(&text, "cluster(", s.Shards)
	for i, mode := range s.modes() {
		if *mode {
			text.WriteString("," + modeNames[i])
		}
	}
	text.WriteString("):")
	for _, step := range s.Steps {
		text.WriteString(" " + step.String())
	}
	return text.String()
}

// String returns the step as one word.
func (s Step) String() string {
	switch name := stepNames[s.Kind]; s.Kind {
	case StepOp:
		return s.opString()
	case StepRetry:
		return fmt.Sprintf("%s%d(T%d)", name, s.Txn, s.Earlier)
	case StepFlush, StepPrepare, StepInstall, StepFinish:
		return fmt.Sprintf("%s%d(%v)", name, s.Txn, s.Shard)
	case StepLeader:
		return fmt.Sprintf("%s(%v)", name, s.Shard)
	case StepDeliver:
		return fmt.Sprintf("%s(%v,%v)", name, s.Shard, s.To)
	case StepTick:
		return name
	default:
		return fmt.Sprint(name, s.Txn)
	}
}

// Meaning says in a sentence what happens in the step, apart from the calls of the controllers. waited is the time that passes in it.
func (s Step) Meaning(waited time.Duration) string {
	format := [NumStepKinds]string{
		StepOp:      "%[1]v executes an operation.",
		StepBegin:   "%[1]v begins, and draws its timestamp.",
		StepCommit:  "%[1]v asks to commit.",
		StepAbort:   "%[1]v aborts.",
		StepRetry:   "%[1]v retries %[4]v, and has its first_ts.",
		StepAbandon: "The client or the coordinator gives up %[1]v, which no shard knows yet.",
		StepDecide:  "The coordinator has all votes for %[1]v.",
		StepFlush:   "A buffered write of %[1]v reaches %[2]v.",
		StepPrepare: "%[1]v prepares on %[2]v.",
		StepInstall: "The writes of %[1]v on %[2]v become readable.",
		StepFinish:  "%[1]v finishes on %[2]v.",
		StepLeader:  "%[2]v gets a new leader, which has lost all state.",
		StepDeliver: "The next message from %[2]v reaches %[3]v.",
	}[s.Kind]
	if s.Kind == StepTick {
		return "The clock advances by " + units.Duration(waited) + "."
	}
	return fmt.Sprintf(format, txnproto.TxnID(s.Txn), s.Shard, s.To, txnproto.TxnID(s.Earlier))
}

func (s Step) opString() string {
	text := opNotation(uint64(s.Txn), s.Op)
	switch {
	case isUndo(s.Op):
		return fmt.Sprintf("undo%d(%d)", s.Txn, s.Op.Value)
	case s.Op.Kind == txnproto.Modify:
		text = fmt.Sprintf("rmw%d(k%d)", s.Txn, s.Op.Key)
	}
	clauses := ""
	if s.Op.Try {
		clauses += ",try"
	}
	if s.Op.Wait == txnproto.WaitNot {
		clauses += ",nowait"
	}
	if s.Op.Timeout != 0 {
		clauses += ",timeout"
	}
	return text[:len(text)-1] + clauses + text[len(text)-1:]
}

// opNotation returns "" for an operation that a schedule cannot have.
func opNotation(txn uint64, op txnproto.Op) string {
	if op.Kind == txnproto.Scan {
		return fmt.Sprintf("r%d[k%d..k%d]", txn, op.Key, op.End-1)
	}
	if letter, ok := opLetters[op.Kind]; ok {
		return fmt.Sprintf("%c%d(k%d)", letter, txn, op.Key)
	}
	return ""
}

var opLetters = map[txnproto.OpKind]rune{
	txnproto.Read: 'r', txnproto.ReadForUpdate: 'u', txnproto.Write: 'w', txnproto.Insert: 'i', txnproto.Delete: 'd',
}

// LockTimeout is the only Op.Timeout that a Schedule has.
const LockTimeout = time.Millisecond

var (
	scheduleStart  = lazyregexp.New(`^\s*cluster\(\s*\d`)
	scheduleHeader = lazyregexp.New(`^cluster\((\d+)((?:,[^,()]+)*)\)$`)
	stepNumber     = lazyregexp.New(`\d+`)
)

// IsSchedule reports whether a text is meant for ParseSchedule.
func IsSchedule(text string) bool { return scheduleStart().MatchString(text) }

// ParseSchedule reads what Schedule.String returns.
func ParseSchedule(text string) (Schedule, error) {
	header, steps, _ := strings.Cut(text, ":")
	m := scheduleHeader().FindStringSubmatch(strings.Join(strings.Fields(header), ""))
	if m == nil {
		return Schedule{}, fmt.Errorf("%.40q is not allowed: want a beginning such as cluster(2) or cluster(2,buffered), and a colon", header)
	}
	var s Schedule
	for _, name := range strings.Split(m[2], ",")[1:] {
		i := slices.Index(modeNames[:], name)
		if i < 0 {
			return s, fmt.Errorf("the mode %.40q is unknown: want any of %s", name, strings.Join(modeNames[:], ", "))
		}
		*s.modes()[i] = true
	}
	s.Shards, _ = strconv.Atoi(m[1]) // An overflow gives the largest number.
	if s.Shards < 1 || s.Shards > maxScheduleShards {
		return s, fmt.Errorf("%.20s shards are not allowed: want 1 to %d", m[1], maxScheduleShards)
	}
	txns := 0
	for word := range strings.FieldsSeq(steps) {
		step, ok := parseStep(word)
		switch {
		case !ok:
			return s, fmt.Errorf("the step %.40q is unknown: want one such as r1(k0), prepare1(s1), leader(s1) or c1", word)
		case min(step.Shard, step.To) < 0 || int(max(step.Shard, step.To)) >= s.Shards:
			return s, fmt.Errorf("the step %s is not allowed: want shards from s1 to s%d", word, s.Shards)
		case step.Op.Key >= maxKeys || step.Op.End > maxKeys:
			return s, fmt.Errorf("the step %s is not allowed: want keys from k0 up to k%d", word, maxKeys-1)
		case step.Op.Kind == txnproto.Scan && step.Op.End <= step.Op.Key:
			return s, fmt.Errorf("the step %s is not allowed: want a range that begins with its lowest key", word)
		case s.Buffered && (isUndo(step.Op) || step.Op.Try):
			return s, fmt.Errorf("the step %s is not allowed with buffered writes: want no undo or try", word)
		case step.Kind <= StepFinish && step.Txn < 1 || step.Txn > txns+1 || step.Earlier > txns:
			return s, fmt.Errorf("the step %s is not allowed: want transactions that are numbered from 1, in the order in which they begin", word)
		case step.Txn > maxScheduleTxns || len(s.Steps) == maxScheduleSteps:
			return s, fmt.Errorf("the step %s is one too many: want at most %d transactions and %d steps", word, maxScheduleTxns, maxScheduleSteps)
		}
		s.Steps, txns = append(s.Steps, step), max(txns, step.Txn)
	}
	return s, nil
}

// MustParseSteps reads the steps of a constant text. Its transactions may begin in any order.
func MustParseSteps(text string) (steps []Step) {
	for word := range strings.FieldsSeq(text) {
		step, ok := parseStep(word)
		if !ok {
			panic("controltest: unknown step " + word)
		}
		steps = append(steps, step)
	}
	return steps
}

// parseStep tries each step that has the numbers of a word, so that only Step.String defines the notation.
func parseStep(word string) (Step, bool) {
	var n [3]int
	for i, digits := range stepNumber().FindAllString(word, len(n)) {
		n[i], _ = strconv.Atoi(digits) // After an overflow, no step matches.
	}
	first, second, key := txnproto.ShardID(n[0]-1), txnproto.ShardID(n[1]-1), txnproto.Key(n[1])
	candidates := []Step{
		{Kind: StepTick},
		{Kind: StepLeader, Shard: first},
		{Kind: StepDeliver, Shard: first, To: second},
		{Kind: StepRetry, Txn: n[0], Earlier: n[1]},
		{Txn: n[0], Op: txnproto.Op{Kind: txnproto.Scan, Key: key, End: txnproto.Key(n[2] + 1)}},
		{Txn: n[0], Op: txnproto.Op{Kind: txnproto.RollbackTo, Value: txnproto.Value(n[1])}},
	}
	for kind := StepBegin; kind <= StepFinish; kind++ {
		candidates = append(candidates, Step{Kind: kind, Txn: n[0]}, Step{Kind: kind, Txn: n[0], Shard: second})
	}
	for _, kind := range rowOps {
		candidates = append(candidates, Step{Txn: n[0], Op: txnproto.Op{Kind: kind, Key: key}})
	}
	for _, step := range candidates {
		if step.Kind == StepOp && !isUndo(step.Op) {
			step.Op.Try = strings.Contains(word, ",try")
			if strings.Contains(word, ",nowait") {
				step.Op.Wait = txnproto.WaitNot
			} else if strings.Contains(word, ",timeout") {
				step.Op.Timeout = LockTimeout
			}
		}
		if step.String() == word {
			return step, true
		}
	}
	return Step{}, false
}

// rowOps are the operations on one row, the simplest first.
var rowOps = []txnproto.OpKind{txnproto.Read, txnproto.Write, txnproto.Modify, txnproto.ReadForUpdate, txnproto.Insert, txnproto.Delete}
