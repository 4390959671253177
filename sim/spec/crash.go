package spec

import (
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// plannedCrash is one planned crash of a node.
type plannedCrash struct {
	Node txnproto.NodeID
	At   time.Duration // time since the clients started
	Down time.Duration // time until the node restarts; 0 means never
}

const crashForm = "NODE@TIME+DOWN, such as n1@300ms+2s, or NODE@TIME for no restart; separate crashes with commas"

// overlaps reports whether both crashes keep the same node down at some time.
func (c plannedCrash) overlaps(d plannedCrash) bool {
	endsBefore := func(a, b plannedCrash) bool { return a.Down > 0 && a.At+a.Down < b.At }
	return c.Node == d.Node && !endsBefore(c, d) && !endsBefore(d, c)
}

func (c plannedCrash) until() string {
	if c.Down == 0 {
		return " onwards"
	}
	return " to " + (c.At + c.Down).String()
}

func parseCrash(text string, machines int) (plannedCrash, error) {
	bad := func() (plannedCrash, error) {
		return plannedCrash{}, message.ErrorIn("crash", "%q: want %s", text, crashForm)
	}
	node, when, ok := strings.Cut(text, "@")
	number, isNode := strings.CutPrefix(strings.ToLower(node), "n")
	n, err := strconv.Atoi(number)
	if !ok || !isNode || err != nil {
		return bad()
	}
	if n < 1 || n > machines {
		return plannedCrash{}, conflictf([]string{"crash", "machines"}, "%q: there is no node %s: want n1 to n%d", text, node, machines)
	}
	at, down, restarts := strings.Cut(when, "+")
	c := plannedCrash{Node: txnproto.NodeID(n - 1)}
	if c.At, err = time.ParseDuration(input.Duration(at)); err != nil || c.At < 0 {
		if !restarts && strings.Contains(at, " ") {
			return plannedCrash{}, message.ErrorIn("crash", "%q: want %s; in a link, write + as %%2B", text, crashForm)
		}
		return bad()
	}
	if restarts {
		if c.Down, err = time.ParseDuration(input.Duration(down)); err != nil || c.Down <= 0 {
			return bad()
		}
	}
	if max(c.At, c.Down) > rng.LongestParam {
		return plannedCrash{}, message.ErrorIn("crash", "%q: want a TIME and a DOWN of at most %s", text, units.Duration(rng.LongestParam))
	}
	return c, nil
}

// crashes parses and validates the setting crash.
func (fs Faults) crashes() ([]plannedCrash, error) {
	r := fs.run
	if r.Crash == "" {
		return nil, nil
	}
	if r.Replication != "raft" {
		return nil, conflictf([]string{"crash", "replication"}, "%q cannot be used with replication %s: want replication raft", r.Crash, r.Replication)
	}
	var plan []plannedCrash
	for _, text := range strings.Split(r.Crash, ",") {
		c, err := parseCrash(strings.TrimSpace(text), r.Machines)
		if err != nil {
			return nil, err
		}
		for _, before := range plan {
			if c.overlaps(before) {
				return nil, message.ErrorIn("crash", "%q: n%d is already down from %v%s: want outages that do not overlap", text, c.Node+1, before.At, before.until())
			}
		}
		plan = append(plan, c)
	}
	return plan, nil
}
