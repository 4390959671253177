package sim_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/txnproto"
)

// corrupter is no-wait 2PL that tampers with operations or the workspace.
type corrupter struct {
	txnproto.Controller
	bug string
}

func init() {
	sound := txnproto.MustProtocol("2pl-nowait")
	for _, bug := range []string{"operand", "workspace", "early-drop", "extra-write", "short-scan", "skip", "dirty", "exempt"} {
		p := *sound
		p.Name = "broken-data-" + bug
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
			return &corrupter{sound.New(h, params), bug}
		}
		txnproto.Register(&p)
	}
}

func (c *corrupter) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	switch {
	case c.bug == "operand" && op.Kind.Writes():
		op.Value++
	case c.bug == "early-drop" && len(tx.Puts) > 0:
		tx.DropLastPut()
	case c.bug == "short-scan" && op.Kind == txnproto.Scan && op.Limit == 0:
		op.End = op.Key + 1
	case c.bug == "short-scan" && op.Kind == txnproto.Scan:
		op.Key++
	case c.bug == "skip":
		op.Skip = op.Kind == txnproto.Write
	case c.bug == "dirty" && op.Kind == txnproto.Read:
		op.SQL |= txnproto.Dirty
		return txnproto.Granted
	case c.bug == "exempt" && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan):
		op.Newest = true
		return txnproto.Granted
	}
	return c.Controller.Access(tx, op)
}

func (c *corrupter) Prepare(tx *txnproto.Txn) txnproto.Answer {
	switch {
	case len(tx.Puts) == 0:
	case c.bug == "workspace":
		tx.Puts[0].Value = 0
	case c.bug == "extra-write":
		tx.SetPut(txnproto.Put{Key: tx.Puts[0].Key + 3000, Value: 7})
	}
	return c.Controller.Prepare(tx)
}

func TestWrongDataFailsEveryRun(t *testing.T) {
	for i, c := range []struct {
		settings string
		verdict  reports.Verdict
		why      string
	}{
		{"protocol=broken-data-operand update=1", reports.VerdictWrongWrite, `^T\d+ wrote value \d+ at key \d+ on s\d, but s\d installed value \d+$`},
		{"protocol=broken-data-operand rmw=1 pipeline=true logic=node", reports.VerdictWrongWrite, `installed value`},
		{"protocol=broken-data-workspace update=1 check=false", reports.VerdictWrongWrite, `installed value 0$`},
		{"protocol=broken-data-early-drop update=1", reports.VerdictAtomicity, `is partly installed`},
		{"protocol=broken-data-extra-write update=1", reports.VerdictAtomicity, `installed value 7 at key \d+ for T\d+`},
		{"protocol=broken-data-short-scan scan=1", reports.VerdictWrongRead, `omitted key \d+`},
		{"protocol=broken-data-skip update=1", reports.VerdictWrongRead, `without SKIP LOCKED`},
		{"protocol=broken-data-dirty keys=20 ops=3 read=0.5 update=0.5", reports.VerdictWrongRead, `read uncommitted value`},
		{"protocol=broken-data-exempt keys=6 ops=4 read=0.7 update=0.3 pipeline=true", reports.VerdictIsolation, `violated its isolation level`},
		{"protocol=broken-data-exempt keys=6 ops=4 scan=0.7 update=0.3", reports.VerdictIsolation, `violated its isolation level`},
	} {
		for j, replication := range []string{"none", "quorum", "raft"} {
			if !suite.Samples(t, 3, i, j) {
				continue
			}
			r := runFaulty(t, "distribution=uniform clients=4 requests=30 warmup=0s replication="+replication+" "+c.settings)
			if r.Verdict != c.verdict || !regexp.MustCompile(c.why).MatchString(r.Why) {
				t.Errorf("%s on %s: %s: %s", c.settings, replication, r.Verdict, r.Why)
			}
		}
	}
}

// The broken protocol omits rows from scans. A TPC-C program relies on those rows, and panics. The panic's message
// must name the failed data check.
func TestPanicNamesTheWrongDataBeforeIt(t *testing.T) {
	defer func() {
		if p := fmt.Sprint(recover()); !strings.Contains(p, "after a failed data check: a scan of T") {
			t.Errorf("panic: %s", p)
		}
	}()
	runFaulty(t, "protocol=broken-data-short-scan workload=tpcc replication=none clients=4 requests=50 warmup=0s starvation-after=1s")
}
