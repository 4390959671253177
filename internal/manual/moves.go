package manual

import "strings"

// A Move says where the content of a released page is now. Both paths are relative to the root of the module.
type Move struct {
	From string
	To   string // may end in an anchor
	// Pointer is set if the output or the examples of a release name From. A file of one line then remains at that path.
	Pointer bool
}

// URLs returns the former and the present address of the content in the web UI.
func (m Move) URLs() (from, to string) {
	file, _, _ := strings.Cut(m.To, "#")
	return urlOf(m.From), urlOf(file) + strings.TrimPrefix(m.To, file)
}

// Moves returns the former pages whose addresses must keep working.
func Moves() []Move {
	return []Move{
		{From: "docs/differential-testing.md", To: "docs/evidence/simulator.md#differential-testing", Pointer: true},
		{From: "docs/experiments.md", To: "docs/guides/experiments.md", Pointer: true},
		{From: "docs/geo-replication.md", To: "docs/concepts/systems.md#geo-replication", Pointer: true},
		{From: "docs/history-format.md", To: "docs/reference/output.md#history-files", Pointer: true},
		{From: "docs/labs.md", To: "docs/reference/schedules.md#lab-files", Pointer: true},
		{From: "docs/nightly-job.md", To: "docs/guides/nightly.md", Pointer: true},
		{From: "docs/nightly.md", To: "docs/guides/nightly.md", Pointer: true},
		{From: "docs/paper.md", To: "docs/guides/paper.md", Pointer: true},
		{From: "docs/result-json.md", To: "docs/reference/result-json.md", Pointer: true},
		{From: "docs/schedules.md", To: "docs/reference/schedules.md", Pointer: true},
		{From: "docs/sql.md", To: "docs/reference/sql.md", Pointer: true},
		{From: "docs/concepts/faults.md", To: "docs/concepts/model.md#faults"},
		{From: "docs/concepts/how-it-works.md", To: "ARCHITECTURE.md"},
		{From: "docs/evidence/differential-testing.md", To: "docs/evidence/simulator.md#differential-testing", Pointer: true},
		{From: "docs/evidence/published-results.md", To: "docs/evidence/validation.md#published-results", Pointer: true},
		{From: "docs/evidence/rankings.md", To: "docs/evidence/validation.md#explanations-of-rankings"},
		{From: "docs/evidence/searches.md", To: "docs/evidence/simulator.md#quality-of-the-searches"},
		{From: "docs/evidence/speed.md", To: "docs/evidence/simulator.md#speed"},
		{From: "docs/guides/calibration.md", To: "docs/guides/measure.md#calibrate-the-costs", Pointer: true},
		{From: "docs/guides/course-project.md", To: "docs/guides/course.md#a-course-project"},
		{From: "docs/guides/gallery.md", To: "docs/guides/experiments.md#gallery-of-figures"},
		{From: "docs/guides/schedules-and-labs.md", To: "docs/guides/course.md#step-through-a-schedule"},
		{From: "docs/guides/write-a-commit-protocol.md", To: "docs/guides/extend.md#write-a-commit-protocol"},
		{From: "docs/guides/write-a-protocol.md", To: "docs/guides/extend.md"},
		{From: "docs/reference/calibration.md", To: "docs/reference/experiments.md#calibration"},
		{From: "docs/reference/fault-plans.md", To: "docs/reference/cluster.md#fault-plans"},
		{From: "docs/reference/figures.md", To: "docs/reference/output.md#figures"},
		{From: "docs/reference/fuzzing.md", To: "docs/reference/experiments.md#fuzzing"},
		{From: "docs/reference/go-interfaces.md", To: "docs/guides/extend.md"},
		{From: "docs/reference/labs.md", To: "docs/reference/schedules.md#lab-files"},
		{From: "docs/reference/load-searches.md", To: "docs/reference/experiments.md#load-searches"},
		{From: "docs/reference/lock-exercises.md", To: "docs/reference/schedules.md#lock-exercises"},
		{From: "docs/reference/output-directories.md", To: "docs/reference/output.md#output-directories"},
		{From: "docs/reference/regression.md", To: "docs/reference/experiments.md#comparing-results", Pointer: true},
		{From: "docs/reference/repcrec.md", To: "docs/reference/schedules.md#repcrec-tests"},
		{From: "docs/reference/sensitivity.md", To: "docs/reference/experiments.md#sensitivity-analysis"},
		{From: "docs/reference/sql-fixes.md", To: "docs/reference/sql.md#fixes"},
		{From: "docs/reference/sql-locking.md", To: "docs/reference/sql.md#locking"},
		{From: "docs/reference/sql-sessions.md", To: "docs/reference/sql.md#sql-sessions", Pointer: true},
		{From: "docs/reference/sweeps.md", To: "docs/reference/experiments.md#sweeps"},
		{From: "docs/reference/system-schedules.md", To: "docs/reference/systems.md#schedules-under-a-system"},
		{From: "docs/reference/testbeds.md", To: "docs/reference/workloads.md#testbed-configurations"},
		{From: "docs/reference/textbook-rules.md", To: "docs/reference/schedules.md#textbook-rules"},
		{From: "docs/reference/tuning.md", To: "docs/reference/experiments.md#tuning"},
	}
}
