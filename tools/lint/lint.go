package lint

import (
	"cmp"
	"fmt"
	"slices"
)

// Finding is one place that breaks a rule.
type Finding struct {
	Rule    string // name of the rule
	File    string // path from the module's root, with slashes
	Line    int    // 1 is the first line
	What    string // what is there
	Instead string // what to write instead
}

// String formats f as one line, file and line first so that editors can jump.
func (f Finding) String() string {
	return fmt.Sprintf("%s:%d: %s: %s; %s", f.File, f.Line, f.Rule, f.What, f.Instead)
}

// Rule is one check of a module.
type Rule struct {
	Name  string
	Help  string // one line: what the rule holds
	check func(*Module) []Finding
}

// Rules returns every rule, in the order in which Check runs them.
func Rules() []Rule {
	return []Rule{
		{"compile", "every package type-checks, so that the other rules see all of it", checkCompile},
		{"layers", "a top-level folder imports only those below it", checkLayers},
		{"independence", "checkers, protocols, the engine and the real cluster do not depend on what they must not know", checkIndependence},
		{"stale-path", "a path of the module that stands in a string exists", checkPaths},
		{"core-import", "the deterministic core imports no clock, randomness, I/O or foreign code", checkCoreImports},
		{"core-call", "the deterministic core reads no clock and starts no coroutine", checkCoreCalls},
		{"core-concurrency", "the deterministic core has no goroutine and no channel", checkConcurrency},
		{"map-order", "each map iteration explains why its order cannot affect the result", checkMapOrder},
		{"float-fma", "a floating-point product is rounded explicitly", checkFMA},
		{"float-math", "floating-point functions are those that agree on every processor", checkMath},
		{"setting-default", "the default of a setting is written only in the table of settings", checkDefaults},
		{"fixed-duration", "a time in the engine comes from a setting, or is listed with the reason why not", checkDurations},
		{"literal-flag", "a message that the web UI can show refers to settings by typed values", checkFlags},
		{"lost-reference", "a message is not formatted with package fmt", checkLostReferences},
		{"text-search", "no code searches or rewrites the text of an error, a note or a verdict", checkSearches},
		{"render-threshold", "a renderer compares no measurement with a threshold", checkRenderThresholds},
		{"render-ranking", "a renderer does not test again whether two values differ", checkRenderRanking},
		{"severity", "only package finding decides how much a finding matters", checkSeverities},
		{"analysis-prose", "the analysis formats numbers only for errors and the values of settings", checkAnalysisProse},
		{"run-record", "a report neither looks up a protocol nor parses a command", checkRecord},
		{"execution-mode", "the engine asks package execmode how transactions execute", checkExecMode},
		{"mode-choice", "the clients and the nodes choose their mode and their routing once", checkModeChoice},
		{"comment-names", "the fields and methods that the engine's comments name exist", checkCommentNames},
		{"docs", "every exported identifier and every package has a doc comment", checkDocs},
		{"public-packages", "the root package lists every package that the examples import", checkPublicPackages},
		{"dependencies", "the table of dependencies has every module that go.mod requires directly", checkDependencies},
		{"process", "library code changes no process-wide setting", checkProcessCalls},
		{"skip-reason", "a skipped test says why", checkSkips},
		{"text", "committed text has no machine-specific paths or unfinished-work markers", checkText},
	}
}

// Check runs every rule over m and returns the findings in order of file,
// line and rule.
func Check(m *Module) []Finding {
	var all []Finding
	for _, r := range Rules() {
		for _, f := range r.check(m) {
			f.Rule = r.Name
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Rule, b.Rule))
	})
	return all
}

// compile is what to do about what does not.
const compile = "make it compile"

func checkCompile(m *Module) []Finding { return m.Broken }
