package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// timed is the code whose times can move a result, besides package sim itself. It leaves out test suites, parsers and the
// limits on child processes.
var timed = zone{
	"internal/kernel", "!internal/kernel/event", "!internal/kernel/rng", "!internal/kernel/vtime", "nodes", "sim/internal/dedicated",
	"workloads", "!workloads/sql/internal", "workloads/sql/internal/exec",
	"txnproto", "!txnproto/conformance", "!" + commitSuite, "!txnproto/controltest", "!txnproto/internal/mockhost",
	"!txnproto/schedule", "!" + fileProtocols, "!" + dataChecker,
}

// fixedDurations lists the declarations that may use a unit of time, as PACKAGE.NAME. docs/reference/cluster.md has
// those that users need to know.
var fixedDurations = []struct{ reason, names string }{
	{"the default of a setting or a field", `clienthook.StartSpread nodes.defaultGCInterval host.unforcedDelay
		innodb.defaultPurgeDelay netsim.presetLoopback netsim.presetRetransmit replication.defaults fault.ClockJump fault.kinds`},
	{"a limit on a setting", "netsim.Validate policies.longestWait replica.longestInterval topology.Tick workloads.parseCourseTimes"},
	{"a conversion of units, or rounding", `netsim.config pgbench.sleepUnits foundationdb.lifetime foundationdb.receive
		postgres.limits fault.Draw sim.explain sim.explainAbortsAlone sim.meanAge sim.adviseLongerDuration`},
	{"the definition of a fault or a benchmark", "fault.minEcho workloads.courseTimes workloads.Standard workloads.terminalPause"},
	{"a threshold of a note or a metric", "sim.minOutage foundationdb.remoteRoundTrip foundationdb.backlogChunks"},
	{"when a run ends, or is checked", `sim.firstPrecisionCheck sim.progressCheckEvery sim.drainTimeout sim.stallTimeout
		sim.watchdogInterval sim.checkWarmup sim.checkWarmupAt sim.recoveryTime sim.drainBound sim.tailLatency`},
	{"outside the measurement window", "replication.settleEvery client.closeEvery sim.idleTime sim.startSpread"},
	{"longer than anything that it could affect", "replication.neverTimeout deterministic.tombstoneTTL"},
	{"one tick of the clock, to order events", "postgres.restartCohort"},
	{"a timer of hashicorp/raft", "replication.commitTimeout"},
	{"real time, to open a file", "replication.openBolt"},
	{"virtual time must advance", "pgbench.run"},
}

func checkDurations(m *Module) []Finding {
	var listed []string
	for _, group := range fixedDurations {
		listed = append(listed, strings.Fields(group.names)...)
	}
	var out []Finding
	for _, p := range m.Packages {
		if p.Dir != "sim" && !timed.holds(p.Dir) {
			continue
		}
		for _, f := range p.Files {
			ast.Inspect(f.AST, func(n ast.Node) bool {
				name := f.AST.Name.Name + "."
				switch n := n.(type) {
				case *ast.FuncDecl:
					name += n.Name.Name
				case *ast.ValueSpec:
					name += n.Names[0].Name
				default:
					return true
				}
				if usesTimeUnit(p.Info, n) && !slices.Contains(listed, name) {
					out = append(out, m.at(n.Pos(), "a fixed duration in "+name, "derive it from a setting, or list it in fixedDurations"))
				}
				return false
			})
		}
	}
	return out
}

// usesTimeUnit reports whether a declaration names a constant such as time.Second, other than in the range of a parameter.
func usesTimeUnit(info *types.Info, declaration ast.Node) (found bool) {
	ast.Inspect(declaration, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			key := types.ExprString(n.Key)
			return key != "Min" && key != "Max"
		case *ast.SelectorExpr:
			c, ok := info.Uses[n.Sel].(*types.Const)
			found = found || ok && c.Pkg().Path() == "time" && c.Type().String() == "time.Duration"
		}
		return true
	})
	return found
}
