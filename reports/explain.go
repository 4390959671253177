package reports

import (
	"slices"
	"strconv"
	"strings"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

// itsLife comes before the command that tells the life of a request.
const itsLife = " Its life: "

// starved says in words who starved, and why.
func (c *comparison) starved() string {
	var b strings.Builder
	for _, r := range c.results {
		lines := c.explain(r)
		for i, line := range lines {
			indent := ""
			if i == len(lines)-1 {
				indent = "  "
			}
			text, command, more := strings.Cut(line, itsLife)
			b.WriteString(indent + wrap(text, min(c.width, mostProse)-len(indent), "  ") + "\n")
			if more { // a command to copy stays in one line
				b.WriteString(indent + strings.TrimLeft(itsLife, " ") + command + "\n")
			}
		}
	}
	if b.Len() == 0 {
		return ""
	}
	return "Who starved, and why\n" + b.String()
}

// Explain says in plain sentences which requests of the run starved and why, a
// class each, and last which request fared worst; nothing when none starved.
func Explain(r *Result) []string { return newComparison([]*Result{r}).explain(r) }

func (c *comparison) explain(r *Result) []string {
	if r.StarvedCount == 0 {
		return nil
	}
	var lines []string
	for i := range r.Classes {
		if k := &r.Classes[i]; k.Starved > 0 {
			lines = append(lines, strings.TrimSpace(c.name(r)+": "+r.whoStarved(k)+" "+r.whyStarved(k)))
		}
	}
	if len(r.StarvedBy) == 0 {
		return lines
	}
	s := &r.StarvedBy[0]
	line := "The worst: request " + itoa(int64(s.Request)) + " of client " + itoa(int64(s.Client))
	if s.Client < 0 {
		line = "The worst: an arrival that no client was free for"
	}
	if len(r.Classes) > 1 {
		line += " (" + s.Class + ")"
	}
	line += ", " + s.Ended + " after " + plural(uint64(s.Attempts), "attempt", "attempts") + " in " + formatTime(s.AgeNS)
	if s.Reason != txnproto.NoReason.String() {
		line += ", last aborted for " + s.Reason
	}
	line += "."
	if s.Client >= 0 && r.Command != "" {
		line += itsLife + r.Command + " --follow " + itoa(int64(s.Request))
	}
	return append(lines, line)
}

// starvedOf says how many of the class's requests starved: 3 of 100 requests.
func (r *Result) starvedOf(k *Class) string {
	return formatCount(k.Starved) + " of " + plural(k.requests(), "request", "requests")
}

// requests counts those of the class, whatever became of them.
func (k *Class) requests() uint64 { return k.Committed + k.RolledBack + k.GivenUp + k.Unfinished }

func (r *Result) whoStarved(k *Class) string {
	of := r.starvedOf(k)
	if len(r.Classes) > 1 {
		of += " in class " + k.Name
	}
	if k.Starvation == nil {
		return of + " starved."
	}
	if r.Overloaded {
		of = "overloaded: " + of
	}
	return of + " starved. " + r.starvedCriterion(k) + k.starvedCause()
}

// whyStarved explains what kept a class's requests from committing, from what
// its aborts were for and what went on around them.
func (r *Result) whyStarved(k *Class) string {
	if k.Starvation != nil && !k.starvedByRestarts() {
		return ""
	}
	if k.Aborted == 0 {
		if k.Committed == 0 {
			return "None of them was aborted: they never got what they waited for."
		}
		return "None of them was aborted: they waited, most of the time for " + r.longestPart(k) + "."
	}
	counts := k.StarvedAborts
	if len(counts) == 0 { // they waited, while others were aborted
		counts = k.Aborts
	}
	reason := mostOf(counts, txnproto.NoReason)
	open := "An attempt runs " + operations(k) + "and stays open " + formatTime(k.AttemptMean) + ", in which " + r.commitsDuring(k)
	often := "in " + shareOf(counts, reason) + " of their failed attempts"
	if counts[reason.String()] == total(counts) {
		often = "in all of their failed attempts"
	}
	var why string
	switch reason {
	case txnproto.Validation:
		why = open + ". If one of them has changed what it read, validation fails: " + often +
			". The next attempt repeats all the work and can fail in the same way: the longer a transaction is, the more often."
	case txnproto.Pending:
		why = open + ". A transaction that is about to commit protects what it has read and will write until every shard has its decision. " +
			"An attempt that conflicts with it aborts: " + often +
			". The next attempt repeats all the work: the longer a transaction is, and the longer a commit takes, the more often this happens."
	case txnproto.ForwardValidation:
		why = "An attempt that asks to commit aborts if others that still run have read what it would write: " + often +
			". The next attempt repeats all the work: the more it writes, and the longer the others run, the more often this happens."
	case txnproto.TSOrder:
		why = open + ". Its timestamp is from its begin, so it comes too late where a younger transaction has already been: " +
			often + ". A retry gets a new timestamp, but takes as long." + r.slowClocks()
	case txnproto.Deadlock:
		why = "An attempt " + holds(k) + "was chosen as the victim of a deadlock " + often + "." + r.fewerDeadlocks()
	case txnproto.WaitDie:
		why = open + ". Under wait-die it aborts whenever an older transaction holds the lock that it asks for: " + often + "."
	case txnproto.Wounded:
		why = open + ". An older transaction that wants one of its locks aborts it (wounds it): " + often + "."
	case txnproto.NoWait, txnproto.CannotLock:
		why = open + ". It aborts at the first lock that is taken: " + often + "; the more locks, the likelier one is."
	case txnproto.LockTimeout:
		why = "An attempt waited longer than the lock timeout " + often + "."
	case txnproto.WriteConflict:
		why = open + ". If one of them has changed a row that it wants to change too, the first updater wins: " + often + "."
	case txnproto.SSIPivot:
		why = open + ". It is aborted when its read-write conflicts with two others (a dangerous structure) might make the history unserializable: " + often + "."
	case txnproto.Cascade:
		why = "An attempt read from transactions that aborted, and had to abort with them " + often + "."
	case txnproto.LeaderChange, txnproto.RPCTimeout:
		why = "A node, its leadership or a message was lost " + often + "."
	case txnproto.Constraint:
		why = "A constraint of the database forbade it " + often + ", and repeating it did not help."
	case txnproto.Reconnaissance:
		why = open + ". The rows in what it scans come and go between its reconnaissance and its turn, and it starts again: " + often + "."
	case txnproto.NoReason, txnproto.NumReasons:
		panic("reports: an abort without a reason")
	default:
		panic("reports: unknown abort reason " + reason.String())
	}
	return why + otherReason(counts, reason) + r.lostTime(k) + r.compareClasses(k)
}

// fewerDeadlocks names what would help: fewer transactions at a time, and a choice of
// victims that does not hit the same again and again.
func (r *Result) fewerDeadlocks() string {
	text := ""
	if m := r.Setting("mpl"); m == "" || m == "0" {
		text = " Fewer transactions at a time (--mpl) would have fewer deadlocks."
	}
	for _, policy := range []string{"oldest", "fewest-locks", "least-work"} {
		if strings.Contains(r.Setting("param"), r.Setting("protocol")+".victim="+policy) {
			text += " The policy victim=" + policy + " can choose the same request again and again; youngest and spare-hit do not."
		}
	}
	return text
}

// otherReason names the second of the reasons counted, where it is no rare one.
func otherReason(counts map[string]uint64, first txnproto.AbortReason) string {
	second := mostOf(counts, first)
	if second == txnproto.NoReason || counts[second.String()]*10 < total(counts) {
		return ""
	}
	return " In another " + shareOf(counts, second) + ", " + briefly(second) + "."
}

func shareOf(counts map[string]uint64, reason txnproto.AbortReason) string {
	return formatShare(ratio(counts[reason.String()], total(counts)))
}

func total(counts map[string]uint64) uint64 {
	sum := uint64(0)
	for _, n := range counts { // order: a sum
		sum += n
	}
	return sum
}

// slowClocks says how much worse those fare whose clocks are behind, where they do, and
// where they stay behind.
func (r *Result) slowClocks() string {
	if len(r.ClientGroups) < 2 || r.clocksMove() {
		return ""
	}
	slow, fast := &r.ClientGroups[0], &r.ClientGroups[len(r.ClientGroups)-1]
	if slow.AbortRatio <= fast.AbortRatio {
		return ""
	}
	behind, ahead := "the quarter of the clients with the slowest clocks", "those with the fastest"
	if len(r.ClientGroups) < ClientQuarters {
		behind, ahead = "the client with the slowest clock", "that with the fastest"
	}
	return " Whose clock is behind begins late: of the attempts of " + behind + " " + formatShare(slow.AbortRatio) +
		" are aborted, of " + ahead + " " + formatShare(fast.AbortRatio) + "."
}

func operations(k *Class) string {
	if k.OpsMean == 0 {
		return ""
	}
	return digits(k.OpsMean) + " operations "
}

func holds(k *Class) string {
	if k.OpsMean == 0 {
		return ""
	}
	return "of " + digits(k.OpsMean) + " operations "
}

// mostOf is the reason with the highest count, the first of several, but for one that
// is left out; NoReason when there is none.
func mostOf(counts map[string]uint64, but txnproto.AbortReason) txnproto.AbortReason {
	best, most := txnproto.NoReason, uint64(0)
	for i := txnproto.AbortReason(1); i < txnproto.NumReasons; i++ {
		if n := counts[i.String()]; n > most && i != but {
			best, most = i, n
		}
	}
	return best
}

// lostTime says how much of its time the class lost by retrying, when that is much.
func (r *Result) lostTime(k *Class) string {
	lost, backoff := k.Breakdown.Share(wire.PartLostAttempts), k.Breakdown.Share(wire.PartBackoff)
	if lost+backoff < 0.1 {
		return ""
	}
	text := " Of the time until they commit, its requests spend " + formatShare(lost) + " in attempts that abort and " +
		formatShare(backoff) + " waiting for the next"
	if longest := r.Setting("backoff-max"); backoff > 0.5 && r.Setting("retry") == "exponential" {
		text += ", a wait that doubles each time, up to " + longest + " (backoff-max)"
	}
	return text + "."
}

// commitsDuring says how many transactions commit while one attempt is open.
func (r *Result) commitsDuring(k *Class) string {
	n := r.Throughput * float64(k.AttemptMean) / 1e9
	if n < 0.5 {
		return "less than one other transaction commits"
	}
	return plural(uint64(n+0.5), "other transaction commits", "other transactions commit")
}

// compareClasses sets the class against the one that is aborted least.
func (r *Result) compareClasses(k *Class) string {
	if len(r.Classes) < 2 {
		return ""
	}
	best := slices.MinFunc(r.Classes, func(a, b Class) int {
		switch {
		case a.AbortRatio < b.AbortRatio:
			return -1
		case a.AbortRatio > b.AbortRatio:
			return 1
		default:
			return 0
		}
	})
	if best.Name == k.Name || best.AttemptsDone == 0 {
		return ""
	}
	return " Class " + best.Name + ", with " + digits(best.OpsMean) + " operations, is aborted in " +
		formatShare(best.AbortRatio) + " of its attempts."
}

// longestPart names where the class's committed requests spent most time.
func (r *Result) longestPart(k *Class) string {
	longest := wire.Part(0)
	for p := range wire.NumParts {
		if k.Breakdown[p] > k.Breakdown[longest] {
			longest = p
		}
	}
	return strings.ReplaceAll(longest.String(), "_", " ") + " (" + formatShare(k.Breakdown.Share(longest)) + ")"
}
