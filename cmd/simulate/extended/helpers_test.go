//go:build slow || long

package extended_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/course/grading"
	"interleave/experiments/prototest"
	"interleave/reports"
)

func needs(t testing.TB, programs ...string) {
	t.Helper()
	for _, name := range programs {
		if _, err := exec.LookPath(name); err != nil {
			t.Skipf("%s is not installed: .ci/run slow installs it on Debian", name)
		}
	}
}

// put writes pairs of a path and a text. A text "-> TARGET" makes a symbolic link.
func (p program) put(files ...string) {
	p.t.Helper()
	for i := 0; i < len(files); i += 2 {
		path := filepath.Join(p.dir, files[i])
		err := os.MkdirAll(filepath.Dir(path), 0o700)
		if target, isLink := strings.CutPrefix(files[i+1], "-> "); err == nil && isLink {
			err = os.Symlink(target, path)
		} else if err == nil {
			err = os.WriteFile(path, []byte(files[i+1]), 0o700)
		}
		if err != nil {
			p.t.Fatal(err)
		}
	}
}

// withStarter returns a directory with the starter mine.py, in which each old text is replaced by the next.
func withStarter(t *testing.T, edits ...string) program {
	needs(t, "python3")
	p := program{t, t.TempDir(), ""}
	p.run(0, words("new mine.py"))
	p.edit("mine.py", edits...)
	return p
}

func (p program) edit(name string, edits ...string) {
	p.t.Helper()
	text, _ := os.ReadFile(filepath.Join(p.dir, name))
	for i := 0; i < len(edits); i += 2 {
		if !strings.Contains(string(text), edits[i]) {
			p.t.Fatalf("%s lacks %q", name, edits[i])
		}
		text = []byte(strings.Replace(string(text), edits[i], edits[i+1], 1))
	}
	p.write(name, string(text))
}

// build compiles a file in C++. Optimizing would take longer than the runs.
func (p program) build(name string) {
	p.t.Helper()
	c := exec.Command("c++", "-std=c++17", "-o", name, name+".cpp")
	c.Dir = p.dir
	if out, err := c.CombinedOutput(); err != nil {
		p.t.Fatalf("%v: %s", err, out)
	}
}

func (p program) results(line string) []*reports.Result {
	p.t.Helper()
	results, err := reports.ReadJSON(strings.NewReader(p.run(0, words(line+" --format json"))))
	if err != nil {
		p.t.Fatal(err)
	}
	return results
}

const brief = " --distribution zipfian --clients 8 --requests 150 --warmup 20ms"

func examplePath(name string) string {
	path, _ := filepath.Abs(fmt.Sprintf("../../../examples/python/%s.py", name))
	return path
}

// examples maps each example to the built-in protocol that it resembles, if there is one.
var examples = map[string]string{
	"deadlock_detection": "2pl", "timestamp_ordering": "to", "multiversion": "mvto", "optimistic": "occ", "adaptive": "",
}

// withExample is withStarter for one of the examples, or for the starter if the name is "".
func withExample(t *testing.T, name string, edits ...string) program {
	p := withStarter(t)
	if name != "" {
		text, err := os.ReadFile(examplePath(name))
		if err != nil {
			t.Fatal(err)
		}
		p.write("mine.py", string(text))
	}
	p.edit("mine.py", edits...)
	return p
}

const starterDeclarations = `timestamps="per-request", reads="locked", writes="deferrable"`

// blames fails unless a command fails with the phrases, and without blaming the simulator.
func (p program) blames(code int, line string, want ...string) string {
	p.t.Helper()
	all, _ := p.output(code, words(line), want...)
	for _, phrase := range []string{"internal error", "goroutine ", "quorum model", "model-differs", "go test", "txnproto"} {
		if strings.Contains(all, phrase) {
			p.t.Errorf("%s: found %q in\n%s", line, phrase, all)
		}
	}
	return all
}

func solutionPath(name string) string {
	path, _ := filepath.Abs(filepath.Join("testdata/solutions", name))
	return path
}

// submit copies a file to a directory of the folder class, and replaces each old text by the next.
func (p program) submit(student, file string, edits ...string) {
	p.t.Helper()
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.MkdirAll(filepath.Join(p.dir, "class", student), 0o777)
	}
	if err != nil {
		p.t.Fatal(err)
	}
	name := filepath.Join("class", student, filepath.Base(file))
	p.write(name, string(text))
	p.edit(name, edits...)
}

func (p program) grades(code int, args []string) map[string]*grading.Grade {
	p.t.Helper()
	var sheet grading.Sheet
	if err := json.Unmarshal([]byte(p.run(code, append(args, "--format", "json"))), &sheet); err != nil {
		p.t.Fatal(err)
	}
	byName := map[string]*grading.Grade{}
	for _, g := range sheet.Grades {
		byName[g.Submission] = g
	}
	return byName
}

func (p program) text(name string) string {
	p.t.Helper()
	if !filepath.IsAbs(name) {
		name = filepath.Join(p.dir, name)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		p.t.Fatal(err)
	}
	return string(text)
}

// withCorrect is withStarter for a file of testdata/correct.
func withCorrect(t *testing.T, name string, edits ...string) program {
	p := withStarter(t)
	text, err := os.ReadFile(filepath.Join("testdata/correct", name+".py"))
	if err != nil {
		t.Fatal(err)
	}
	p.write("mine.py", string(text))
	p.edit("mine.py", edits...)
	return p
}

func (p program) testReport(exit int, arguments string) (report prototest.Report) {
	p.t.Helper()
	if err := json.Unmarshal([]byte(p.run(exit, words("test --format json "+arguments))), &report); err != nil {
		p.t.Fatal(err)
	}
	return report
}

// testStarter runs all properties on the starter with a name, which needs a tool.
func testStarter(t *testing.T, file, tool string) {
	needs(t, tool)
	p, protocol := program{t, t.TempDir(), ""}, strings.TrimSuffix(file, ".cpp")
	p.run(0, words("new "+file), "simulate test ./"+protocol)
	p.run(2, words("new "+file), "exists already")
	if protocol != file {
		p.build(protocol)
	}
	p.run(0, words("test --schedules 100 ./"+protocol), "a passes 17 properties", "skipped recovery it has no method recover")
}
