package conflict

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/kernel/event"
)

// A draft is one way to write a candidate as a schedule.
type draft struct {
	*Candidate
	arrangement
	keys []Key // those that the schedule accesses
	// plainReads writes a read for update as a read, which is the notation of textbooks.
	plainReads bool
	// deferredWrites puts writes just before their commit, where an optimistic protocol makes them visible.
	deferredWrites bool
}

// An arrangement places the begins and the commits, which take time in a run and none in a schedule.
type arrangement struct {
	begin  beginRule
	commit commitRule
}

type beginRule int

const (
	beginImplicitly beginRule = iota // at the first operation
	beginAsRecorded                  // The transaction may have taken its snapshot before it reached a shared key.
	beginByAge                       // A retry may have kept the timestamp of an earlier attempt.
)

type commitRule int

const (
	commitAtEnd       commitRule = iota // Whoever waited for the transaction still does.
	commitAtRequest                     // Validations keep their order.
	commitOthersFirst                   // The others may have committed at a shard before T1 arrived there.
)

// arrangements begins with those that give the simplest schedules.
var arrangements = []arrangement{
	{beginImplicitly, commitAtEnd},
	{beginImplicitly, commitAtRequest},
	{beginAsRecorded, commitAtEnd},
	{beginAsRecorded, commitAtRequest},
	{beginByAge, commitAtEnd},
	{beginByAge, commitAtRequest},
	{beginImplicitly, commitOthersFirst},
	{beginAsRecorded, commitOthersFirst},
}

// itemNames are the names of a schedule's items, in order.
var itemNames = strings.Split("xyzuvwabdefgh", "")

// keys returns the keys of a candidate, its own first, and no more than there are names for.
func (c *Candidate) keys() (keys []Key) {
	if c.Key != 0 {
		keys = append(keys, c.Key)
	}
	for _, t := range c.Txns {
		for _, op := range t.Ops {
			if !slices.Contains(keys, op.Key) {
				keys = append(keys, op.Key)
			}
		}
	}
	return first(keys, len(itemNames))
}

// item returns the name of a key, or "" if the draft omits it.
func (d *draft) item(key Key) string {
	if i := slices.Index(d.keys, key); i >= 0 {
		return itemNames[i]
	}
	return ""
}

// A step is one or more operations in the notation of schedules, with the time that determines its position.
type step struct {
	at   event.Time
	text string
}

// String returns the schedule.
func (d *draft) String() string {
	var steps []step
	for i := range d.Txns {
		steps = append(steps, d.stepsOf(i)...)
	}
	slices.SortStableFunc(steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	texts := make([]string, len(steps))
	for i, s := range steps {
		texts[i] = s.text
	}
	return strings.Join(texts, " ")
}

var formats = map[Access]string{read: "r%d(%s)", readForUpdate: "u%d(%s)", write: "w%d(%s)", modify: "w%d(%[2]s=%[2]s+1)"}

// stepsOf returns the steps of the i-th transaction, in order.
func (d *draft) stepsOf(i int) (steps []step) {
	t, last := &d.Txns[i], event.Time(0)
	switch begin := fmt.Sprintf("b%d", i+1); d.begin {
	case beginImplicitly:
	case beginAsRecorded:
		steps = append(steps, step{t.Begin, begin})
	case beginByAge:
		steps = append(steps, step{event.Time(t.Seniority - len(d.Txns)), begin})
	}
	var deferred []string
	for _, op := range t.Ops {
		if item := d.item(op.Key); item != "" {
			if d.plainReads && op.Access == readForUpdate {
				op.Access = read
			}
			last = max(last, op.At) // Pipelined operations can overtake each other.
			if text := fmt.Sprintf(formats[op.Access], i+1, item); d.deferredWrites && op.Access == write {
				deferred = append(deferred, text)
			} else {
				steps = append(steps, step{last, text})
			}
		}
	}
	end := step{t.End, fmt.Sprintf("c%d", i+1)}
	switch {
	case i > 0 && t.Aborted && d.Reason == "": // Its abort ended the wait.
		end.text = fmt.Sprintf("a%d", i+1)
	case i > 0 && t.Aborted: // It must neither commit nor release its locks before T1 aborts.
		end.at = max(t.End, d.Txns[0].End+1)
	case d.commit == commitAtRequest:
		end.at = t.CommitRequest
	case d.commit == commitOthersFirst && i > 0 && t.CommitRequest <= d.Txns[0].End:
		end.at = last
	}
	end.at, end.text = max(end.at, last), strings.Join(append(deferred, end.text), " ")
	return append(steps, end)
}
