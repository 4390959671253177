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
		"sim/rng/dist.go MaxSigma",
		"internal/base/zones/matrix.go MaxZones",
		"internal/engine/fault/plan.go maxTerms",
	}},
	{"Commands", []string{
		"sim/spec/table.go maxRuns",
		"cmd/internal/weblink/weblink.go MaxRuns MaxTaskLength",
		"cmd/internal/nativeworker/host.go maxWorkers maxRequestBytes",
		"cmd/simulate/cli/flagvalue.go maxProcesses",
		"cmd/simulate/cli/verify.go maxRepetitions",
		"internal/experiment/measure/settings.go maxClients maxRate maxNodes maxShards",
		"internal/experiment/measure/slices.go MaxSlices",
		"internal/realcluster/transport/transport.go MaxMessageBytes",
	}},
	{"Protocols in files", []string{
		"internal/experiment/external/child.go libraryCallLimit callLimit libraryStartLimit startLimit maxLineBytes",
		"internal/experiment/external/java.go compileLimit",
		"internal/experiment/external/code.go maxKeptBytes",
		"internal/experiment/external/reply.go maxEffects",
		"internal/experiment/external/controller.go maxCallsInARow",
		"internal/experiment/external/declaration.go maxOwnReasons",
	}},
	{"Bounds on effort", []string{
		"internal/experiment/loadsearch/loadsearch.go MaxLoad",
		"cmd/internal/sqlfix/example.go maxInterleavings",
		"workloads/pgbench/examplesetup.go maxExampleRows",
		"internal/course/schedule/view.go MaxViewTxns MaxFinalStateTxns",
		"internal/course/schedule/graph.go countLimit",
	}},
	{"Files", []string{
		"internal/base/input/yamlfile/limits.go MaxBytes",
		"sim/spec/yaml.go MaxFileBytes",
		"internal/base/input/yamlfile/limits.go maxNesting maxKeys maxKeyBytes maxTokens",
		"workloads/ycsbfile.go maxYCSBBytes",
		"internal/experiment/testbed/testbed.go MaxBytes",
		"internal/base/rtttable/rtttable.go MaxBytes maxLines",
		"internal/experiment/calibrate/calibrate.go MaxBytes maxRows",
		"txnproto/history/fileread.go maxHeaderBytes maxLineBytes maxBlankBytes",
		"reports/result/decode.go maxFileRuns maxRunBytes maxRunValues",
		"internal/experiment/nightly/directory.go maxHistoryBytes",
		"internal/experiment/store/runfile.go maxStoredBytes",
	}},
	{"SQL", []string{
		"internal/sql/sqltext/limits.go MaxBytes",
		"workloads/pgbench/files.go maxScripts",
		"workloads/pgbench/variables.go maxVariables",
		"internal/sql/sqltext/limits.go maxTokens maxExpressionTokens maxNesting",
		"internal/sql/rowstore/limits.go MaxFromItems",
		"internal/sql/diag/reporter.go maxExpressions",
		"internal/sql/rowstore/limits.go MaxExamined MaxAudited MaxMemory MaxValue",
		"internal/sql/expr/functions.go maxRepeatBytes",
		"internal/sql/catalog/index.go MaxRanges",
		"internal/sql/rowstore/limits.go MaxColumns",
		"internal/sql/ddl/index.go maxIndexColumns",
	}},
	{"SQL session scripts", []string{
		"internal/course/run/sessions/script.go maxBytes maxSessions maxSteps",
		"internal/course/run/sessions/orders.go MaxOrders",
		"internal/course/run/sessions/script.go maxRows",
		"internal/course/run/sessions/orders.go limit",
	}},
	{"Textbook schedules", []string{
		"internal/course/schedule/schedule.go MaxText",
		"internal/course/schedule/exercise.go maxExerciseText",
		"internal/course/schedule/schedule.go MaxOps MaxTouches",
		"internal/course/schedule/expr.go maxOperands",
		"internal/course/schedule/schedule.go MaxTxns",
		"internal/course/schedule/notation/letters.go MaxLetters",
		"internal/course/schedule/schedule.go MaxTxn MaxTime",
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
