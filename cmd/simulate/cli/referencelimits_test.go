package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"interleave/internal/base/units"
	"interleave/workloads"
)

// limitSections lists the constants that users can run into. Each entry is a file, followed by names. The first
// sentence of a constant's comment says what it limits, and begins with "bytes" or "time" unless that is a count.
var limitSections = []struct {
	heading   string
	constants []string
}{
	{"Settings", []string{
		"workloads/mix.go maxClasses",
		"sim/spec/phasesyntax.go maxPhases",
		"internal/kernel/rng/dist.go MaxSigma",
		"internal/base/zones/matrix.go MaxZones",
		"internal/kernel/fault/plan.go maxTerms",
	}},
	{"Commands", []string{
		"sim/spec/table.go maxRuns",
		"cmd/internal/weblink/weblink.go MaxRuns MaxTaskLength",
		"cmd/internal/nativeworker/host.go maxWorkers maxRequestBytes",
		"cmd/simulate/cli/flagvalue.go maxProcesses",
		"cmd/simulate/cli/verify.go maxRepetitions",
		"experiments/measure/settings.go maxClients maxRate maxNodes maxShards",
		"experiments/measure/slices.go MaxSlices",
		"experiments/realcluster/transport/transport.go MaxMessageBytes",
	}},
	{"Protocols in files", []string{
		"txnproto/external/child.go libraryCallLimit callLimit libraryStartLimit startLimit maxLineBytes",
		"txnproto/external/compile.go compileLimit",
		"txnproto/external/code.go maxKeptBytes",
		"txnproto/external/reply.go maxEffects",
		"txnproto/external/controller.go maxCallsInARow",
		"txnproto/external/declaration.go maxOwnReasons",
		"txnproto/external/submission.go maxSubmissionBytes",
		"internal/base/sandbox/sandbox.go maxProcesses maxThreads",
	}},
	{"Grading", []string{
		"course/grading/archive.go maxClassBytes maxClassFiles maxStudentBytes maxStudentFiles maxNesting maxPathDepth",
		"course/grading/gradebook.go maxGradebookBytes maxGradebookRows",
	}},
	{"Bounds on effort", []string{
		"sim/pool/loadsearch/loadsearch.go MaxLoad",
		"cmd/internal/sqlfix/example.go maxInterleavings",
		"workloads/pgbench/examplesetup.go maxExampleRows",
		"txnproto/schedule/view.go MaxViewTxns MaxFinalStateTxns",
		"txnproto/schedule/graph.go countLimit",
	}},
	{"Files", []string{
		"internal/base/input/yamlfile/limits.go MaxBytes",
		"sim/spec/yaml.go MaxFileBytes",
		"internal/base/input/yamlfile/limits.go maxNesting maxKeys maxKeyBytes maxTokens",
		"workloads/ycsbfile.go maxYCSBBytes",
		"sim/spec/testbed/testbed.go MaxBytes",
		"internal/base/rtttable/rtttable.go MaxBytes maxLines",
		"experiments/calibrate/calibrate.go MaxBytes maxRows",
		"txnproto/history/fileread.go maxHeaderBytes maxLineBytes maxBlankBytes",
		"reports/result/decode.go maxFileRuns maxRunBytes maxRunValues",
		"experiments/nightly/directory.go maxHistoryBytes",
		"sim/pool/store/runfile.go maxStoredBytes",
	}},
	{"SQL", []string{
		"workloads/sql/sqltext/limits.go MaxBytes",
		"workloads/pgbench/files.go maxScripts",
		"workloads/pgbench/variables.go maxVariables",
		"workloads/sql/sqltext/limits.go maxTokens maxExpressionTokens maxNesting",
		"workloads/sql/internal/rowstore/limits.go MaxFromItems",
		"workloads/sql/internal/diag/reporter.go maxExpressions",
		"workloads/sql/internal/rowstore/limits.go MaxExamined MaxAudited MaxMemory MaxValue",
		"workloads/sql/internal/expr/functions.go maxRepeatBytes",
		"workloads/sql/internal/catalog/index.go MaxRanges",
		"workloads/sql/internal/rowstore/limits.go MaxColumns",
		"workloads/sql/internal/ddl/index.go maxIndexColumns",
	}},
	{"SQL session scripts", []string{
		"course/sessions/script.go maxBytes maxSessions maxSteps",
		"course/sessions/orders.go MaxOrders",
		"course/sessions/script.go maxRows",
		"course/sessions/orders.go limit",
	}},
	{"Textbook schedules", []string{
		"txnproto/schedule/schedule.go MaxText",
		"txnproto/schedule/exercise.go maxExerciseText",
		"txnproto/schedule/schedule.go MaxOps MaxTouches",
		"txnproto/schedule/expr.go maxOperands",
		"txnproto/schedule/schedule.go MaxTxns",
		"txnproto/schedule/notation/letters.go MaxLetters",
		"txnproto/schedule/schedule.go MaxTxn MaxTime",
	}},
}

func (s source) limitReference(w io.Writer) {
	var rows [][]string // The first table begins with the numbers of keys.
	for _, k := range workloads.Workloads() {
		for _, p := range k.Params {
			if p.Name == "keys" {
				rows = append(rows, []string{fmt.Sprintf("Keys of the workload `%s`", k.Name), units.Count(uint64(p.Max))})
			}
		}
	}
	for _, section := range limitSections {
		for _, entry := range section.constants {
			words := strings.Fields(entry)
			for _, name := range words[1:] {
				d := s.named(words[0], name)[0]
				d.comment, _, _ = strings.Cut(d.comment, ". ")
				rows = append(rows, []string{strings.TrimSuffix(s.describe(d), "."), formatLimit(d.comment, s.number(d.value))})
			}
		}
		fmt.Fprintf(w, "\n## %s\n", section.heading)
		table(w, "Quantity, Maximum", rows)
		rows = nil
	}
}

func formatLimit(quantity string, n int64) string {
	if strings.HasPrefix(quantity, "time ") {
		return units.Duration(time.Duration(n))
	}
	unit := ""
	for _, larger := range []string{" KiB", " MiB", " GiB"} {
		if strings.HasPrefix(quantity, "bytes ") && n%1024 == 0 {
			n, unit = n/1024, larger
		}
	}
	return units.Count(uint64(n)) + unit
}
