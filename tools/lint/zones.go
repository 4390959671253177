package lint

import "strings"

// A zone is a part of the module in which a rule holds. It lists directories or files, each with everything below it. One
// that begins with "!" is left out. The longest match decides.
type zone []string

func (z zone) holds(name string) bool {
	longest, holds := -1, false
	for _, entry := range z {
		parent, excluded := strings.CutPrefix(entry, "!")
		if under(name, parent) && len(parent) > longest {
			longest, holds = len(parent), !excluded
		}
	}
	return holds
}

// under reports whether dir is parent or below it.
func under(dir, parent string) bool { return dir == parent || strings.HasPrefix(dir, parent+"/") }

const (
	builtin          = "txnproto/internal/builtin"
	isolationChecker = "txnproto/history"
	dataChecker      = "txnproto/audit"
	engine           = "txnproto/engine"
	clients          = "txnproto/engine/client"
	// fileProtocols runs protocols in child processes.
	fileProtocols = "txnproto/external"
)

var (
	// core is what the event loop calls, and what derives an answer from its results: single-threaded and deterministic code.
	core = zone{
		"internal/kernel", "!internal/kernel/vtime", "txnproto", "!" + fileProtocols, "nodes", "workloads", "reports",
		"sim/internal/diagnosis", "sim/stepwise", "experiments/calibrate/leastsq",
		"course/exercise", "course/render", "course/repcrec", "course/sessions",
	}
	// floatCore is where a floating-point result reaches the simulation or its notes.
	floatCore = zone{
		"internal/kernel", "txnproto", "nodes", "workloads", "course", "reports/render/schedulesvg",
		"sim", "!sim/fuzz/fuzzer", "!sim/pool", "!sim/spec/quantity", "!sim/spec/testbed", // These only choose the settings of runs.
	}
)

// raftHost reports whether a file hosts the real raft library, which brings
// goroutines, locks and stores of its own into virtual time.
func raftHost(name string) bool { return strings.HasPrefix(name, "nodes/replication/raft") }
