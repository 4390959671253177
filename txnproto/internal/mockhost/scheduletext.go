package mockhost

import (
	"fmt"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/txnproto"
)

// The limits of a schedule that is read.
const maxScheduleShards, maxScheduleTxns, maxScheduleSteps = ScheduleKeys, 200, 10_000

var stepNames = [NumStepKinds]string{
	StepBegin: "b", StepCommit: "c", StepAbort: "a", StepRetry: "retry", StepAbandon: "abandon", StepDecide: "decide", StepFlush: "flush",
	StepPrepare: "prepare", StepInstall: "install", StepFinish: "finish", StepLeader: "leader", StepDeliver: "deliver", StepTick: "tick",
}

// String returns the schedule as ParseSchedule reads it:
//
//	cluster(2,buffered): r1(k0) w1(k1) prepare1(s1) leader(s2) c1
func (s Schedule) String() string {
	var text strings.Builder
	fmt.Fprint(&text, "cluster(", s.Shards)
	if s.Buffered {
		text.WriteString(",buffered")
	}
	if s.ReadOnly {
		text.WriteString(",read-only")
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
		if s.Op.Kind == txnproto.Modify {
			return fmt.Sprintf("rmw%d(k%d)", s.Txn, s.Op.Key)
		}
		return opNotation(uint64(s.Txn), s.Op)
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

var (
	scheduleStart  = lazyregexp.New(`^\s*cluster\(\s*\d`)
	scheduleHeader = lazyregexp.New(`^cluster\((\d+)(,buffered)?(,read-only)?\)$`)
	stepNumber     = lazyregexp.New(`\d+`)
)

// IsSchedule reports whether a text is meant for ParseSchedule.
func IsSchedule(text string) bool { return scheduleStart().MatchString(text) }

// ParseSchedule reads what Schedule.String returns.
func ParseSchedule(text string) (Schedule, error) {
	header, steps, _ := strings.Cut(text, ":")
	m := scheduleHeader().FindStringSubmatch(strings.Join(strings.Fields(header), ""))
	if m == nil {
		return Schedule{}, fmt.Errorf("%.40q is not allowed: want a beginning such as cluster(2) or cluster(2,buffered,read-only), and a colon", header)
	}
	s := Schedule{Buffered: m[2] != "", ReadOnly: m[3] != ""}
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
		case step.Op.Key >= ScheduleKeys || step.Op.End > ScheduleKeys || step.Op.Kind == txnproto.Scan && step.Op.End <= step.Op.Key:
			return s, fmt.Errorf("the step %s is not allowed: want keys from k0 up to k%d", word, ScheduleKeys-1)
		case step.Kind <= StepFinish && step.Txn < 1 || step.Txn > txns+1 || step.Earlier > txns:
			return s, fmt.Errorf("the step %s is not allowed: want transactions that are numbered from 1, in the order in which they begin", word)
		case step.Txn > maxScheduleTxns || len(s.Steps) == maxScheduleSteps:
			return s, fmt.Errorf("the step %s is one too many: want at most %d transactions and %d steps", word, maxScheduleTxns, maxScheduleSteps)
		}
		s.Steps, txns = append(s.Steps, step), max(txns, step.Txn)
	}
	return s, nil
}

// MustParseSchedule is ParseSchedule for a constant text.
func MustParseSchedule(text string) Schedule {
	s, err := ParseSchedule(text)
	if err != nil {
		panic(err)
	}
	return s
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
	}
	for kind := StepBegin; kind <= StepFinish; kind++ {
		candidates = append(candidates, Step{Kind: kind, Txn: n[0]}, Step{Kind: kind, Txn: n[0], Shard: second})
	}
	for _, kind := range rowOps {
		candidates = append(candidates, Step{Txn: n[0], Op: txnproto.Op{Kind: kind, Key: key}})
	}
	for _, step := range candidates {
		if step.String() == word {
			return step, true
		}
	}
	return Step{}, false
}

// rowOps are the operations on one row, the simplest first.
var rowOps = []txnproto.OpKind{txnproto.Read, txnproto.Write, txnproto.Modify, txnproto.ReadForUpdate, txnproto.Insert, txnproto.Delete}
