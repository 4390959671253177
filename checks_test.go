//go:build unix

package interleave

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
)

// A scriptTree has the real scripts, but steps and a fingerprint of the test's own.
type scriptTree struct {
	t   *testing.T
	dir string
}

const (
	currentFingerprint = "scripts/fingerprint/testdata/current.txt"
	fakeSteps          = `
ci_steps='first last'
all_steps="$ci_steps long"
step_first() { test ! -e break-first; echo 3 0 0 >>"$CHECK_TOTALS"; }
step_last() { echo 4 0 0 >>"$CHECK_TOTALS"; }
step_long() { if [[ -e skip ]]; then skip no emulator; fi; if [[ -e edit ]]; then echo 'to 1 2' >>` + currentFingerprint + `; fi; }
`
)

func newScriptTree(t *testing.T) scriptTree {
	for _, program := range []string{"bash", "git", "go"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("%s is not installed", program)
		}
	}
	tree := scriptTree{t, t.TempDir()}
	for _, name := range []string{
		".ci/run", "scripts/check-all", "scripts/check-js", "scripts/cross-arch", "scripts/release", "scripts/lib.sh",
		"scripts/runner.sh", "scripts/fingerprint/evidence.sh",
	} {
		tree.write(name, readPage(t, name))
	}
	tree.write("scripts/steps.sh", fakeSteps)
	tree.write(currentFingerprint, "2pl, failure aa bb\nocc          cc dd\n")
	tree.write("bin/node", "#!/bin/sh\necho ${NODE:-v26.0.0}\n")
	// Without changes that git can see, a release gets as far as the evidence.
	tree.want("git init -q; echo '*' >.git/info/exclude", 0, "^$")
	return tree
}

func (tree scriptTree) write(name, text string) {
	name = filepath.Join(tree.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o700)); err != nil {
		tree.t.Fatal(err)
	}
}

// want runs a command line, and checks its exit code and that its output matches pattern.
func (tree scriptTree) want(line string, code int, pattern string) {
	tree.t.Helper()
	cmd := exec.Command("bash", "-c", "unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE; PATH=$PWD/bin:$PATH; "+line)
	cmd.Dir = tree.dir
	out, _ := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code || !regexp.MustCompile("(?s)"+pattern).Match(out) {
		tree.t.Errorf("%s: %v, want exit status %d and output that matches %s:\n%s", line, cmd.ProcessState, code, pattern, out)
	}
}

func TestFailedStepHidesNoOther(t *testing.T) {
	tree := newScriptTree(t)
	tree.want("bash .ci/run", 0, `in all +\d+ s\n.*\n7 passed, 0 failed\n$`)
	tree.write("break-first", "")
	tree.want("bash .ci/run", 1, `first +FAILED.*last +ok.*\.ci/run first\n.*\n4 passed, 1 failed\n$`)
	tree.want("bash .ci/run last last", 0, `^== last\n== summary\nlast +ok.*\n4 passed, 0 failed\n$`)
	tree.want("bash .ci/run last lats", 2, `^\.ci/run: step "lats" is not allowed: want one of first, last, long\n$`)
	tree.want("cd scripts; bash check-all --help", 0, `^The checks.*it runs: first last long\n`)
}

func TestEachPartRecordsItsOwnPass(t *testing.T) {
	tree := newScriptTree(t)
	tree.want("bash .ci/run && bash scripts/check-all --list", 1, `are stale: first last long\n$`)
	tree.want("bash scripts/check-all last", 0, `are stale: first long\n`)
	tree.want("touch skip; bash scripts/check-all", 1, `are stale: first long\n== first\n== long\n.*long has skipped.*are stale: long\n`)
	tree.want("bash scripts/release linux", 2, `platform "linux" is not allowed`)
	tree.want("bash scripts/release", 1, `are stale: long\n.*FAILED at step "current evidence"`)
	tree.want("rm skip; bash scripts/check-all", 0, `are stale: long\n== long\n.*in all +\d+ s\n0 passed`)
	tree.want("bash scripts/check-all", 0, `^Every part is current\.\n$`)

	// A failure revokes the part's pass, and no other.
	tree.want("touch break-first; bash scripts/check-all --all", 1, `are stale: first\n`)
	// A pass holds for the fingerprint with which the part began.
	tree.want("rm break-first; touch edit; bash scripts/check-all long first", 0, `are stale: last long\n`)
}

func TestScriptsRefuseAnOldNode(t *testing.T) {
	tree := newScriptTree(t)
	for _, script := range []string{"check-js", "cross-arch", "release"} {
		tree.want("NODE=v25.9.0 bash scripts/"+script, 2, `^scripts/`+script+`: Node.js is v25.9.0: want version 26 or later\n$`)
	}
}

func TestStepsSelectTheirTests(t *testing.T) {
	tree := newScriptTree(t)
	tree.write("scripts/steps.sh", readPage(t, "scripts/steps.sh")+`
need() { :; }
need_interpreters() { :; }
test_packages() { echo "$* $(xargs)"; }
`)
	for name, text := range map[string]string{
		"go.mod":                          "module m",
		"cmd/simulate/cli/cli_test.go":    "package cli\nfunc TestJobs(t *T) {\n\trun(`--jobs 2`)\n}\nfunc TestOneJob(t *T) {}",
		"cmd/simulate/cli/a_long_test.go": "//go:build long\n\npackage cli",
		"cmd/site/a_long_test.go":         "//go:build long && unix\n\npackage site",
		"cmd/site/a_slow_test.go":         "//go:build slow && unix\n\npackage site\nfunc TestView(t *T) {}\nfunc open() {}",
		"txnproto/a_test.go":              "package txnproto\nimport \"interleave/internal/testutil/suite\"",
		"nodes/a_long_test.go":            "//go:build long\n\npackage nodes",
		"sim/run.go":                      "package sim\nvar mu sync.Mutex",
		"sim/run_test.go":                 "package sim\nfunc TestTwo(t *T) {\n\tgo run()\n}\nfunc TestOne(t *T) {}",
		"sim/pool/pool.go":                "package pool\nfunc start() { go work() }",
		"sim/pool/pool_test.go":           "package pool\nfunc TestPool(t *T) {}",
		"sim/spec/spec.go":                "package spec\nvar table = sync.OnceValue(nil)",
		"sim/spec/a_slow_test.go":         "//go:build slow\n\npackage spec\nfunc FuzzSpec(f *F) {}",
		"sim/spec/spec_test.go":           "package spec\nfunc TestSpec(t *T) {}",
	} { // order: each is a file of its own
		tree.write(name, text+"\n")
	}
	const ownParts = "^TestDocumentedExperiments$|^TestAnswersOfStudies$|^TestDistanceAtPublishedLoad$"
	tree.want("rm .git/info/exclude; bash .ci/run slow race long-{commands,web,protocols,model}", 0, regexp.QuoteMeta(`== slow
-tags slow -run ^(FuzzSpec|TestView)$ m/cmd/site m/sim/spec
== race
-race m/sim/pool
-race -run ^(TestJobs|TestTwo)$ m/cmd/simulate/cli m/sim
== long-commands
-tags long -skip `+ownParts+` m/cmd/simulate/cli
== long-web
-tags long -skip `+ownParts+` m/cmd/site
== long-protocols
-tags long -skip `+ownParts+` m/txnproto
== long-model
-tags long -skip `+ownParts+` m/nodes
`))
}
