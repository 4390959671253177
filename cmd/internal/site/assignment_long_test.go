//go:build long && unix

package site

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/platform"
	"interleave/txnproto/external"
)

func TestNoDraftIsLostInFirefox(t *testing.T) {
	t.Parallel()
	checkDrafts(t, browser.Firefox)
}

const noWait = `title: Homework 3
description: |
  Abort whatever would wait. <b>Readers</b> share locks.
shards: 1
waive: [starvation, larger-schedules, no-false-conflicts, random-runs, fuzz]
schedules:
  - {schedule: r1(x) r2(x) c1 c2, expect: nobody aborts}
  - title: An older writer aborts.
    schedule: b1 b2 w2(x) w1(x) c2 c1
    expect: T1 aborts
  - title: An older reader aborts.
    schedule: b1 b2 w2(x) r1(x) c2 c1
    expect: T1 aborts
run: {distribution: zipfian, requests: 300, replication: quorum}
goal: throughput > 10
points: {properties: 20, schedules: 60, goal: 20}
`

// sharedLink returns what a button copies.
func sharedLink(p *browser.Page, button string) (link string) {
	p.Eval(recordCopies, nil)
	p.Click(button)
	p.Eval("window.copied", &link)
	return link
}

// wholeTest returns the verdict.
func wholeTest(p *browser.Page) string {
	p.Wait(testEnded)
	p.Click("#whole-test")
	p.WaitAcrossReloads(testEnded + " && " + shows(".points", " of "))
	return p.Text(".verdict")
}

// A lecturer sets a task and shares it. A student solves it in part, hands in the download, and returns to it.
func TestAssignmentFromItsLinkToItsGrade(t *testing.T) {
	t.Parallel()
	needsPyodide(t)
	simulate := filepath.Join(newExperimentCLI(t).bin, "simulate")
	const dies = "any(other.first_ts < tx.first_ts for other in blockers)"
	// Before Python 3.14, these annotations would not load.
	annotated := strings.Replace(external.PythonStarter(), "    def finish(", "    spare: List[Later] | None\n\n    def finish(", 1)
	partial, solution := strings.Replace(annotated, dies, "op.writes or "+dies, 1), strings.Replace(annotated, dies, "blockers", 1)

	lecturer := browser.Start(t, browser.Chromium, browser.Look{Width: 1366, Height: 768, Still: true})
	// The storage of the browser belongs to an address.
	own, public := listen(t, Handler(built(t))), listen(t, Handler(built(t)))
	lecturer.Open(own + "#view=protocol")
	lecturer.Wait(testEnded)
	typeCode(lecturer, solution)
	lecturer.Click("#edit-assignment")
	for _, c := range [][2]string{{noWait + "shard: 1", shows("dialog", `17:1: the key "shard" is unknown`)}, {noWait, shows("h1", "Homework 3")}} {
		lecturer.Eval("Object.assign(document.getElementById('assignment-text'), {value: "+quote(c[0])+"}).dispatchEvent(new Event('input'))", nil)
		lecturer.Click("#save-assignment")
		lecturer.Wait(c[1])
	}
	lecturer.Wait(shows(".verdict", "At most 100 of 100 points") + " && " + holds(solution))
	_, fragment, _ := strings.Cut(sharedLink(lecturer, "#share-assignment"), "#")
	if fields, _ := url.ParseQuery(fragment); len(fields) != 2 || fields.Get("assignment") != noWait {
		t.Fatalf("the link has %v, want only the view and the assignment", fields)
	}
	if link := sharedLink(lecturer, "#share-code"); !strings.Contains(link, "&code=") {
		t.Errorf("the link of the code is %s", link)
	}
	lecturer.Click("#edit-assignment")
	file := lecturer.Download("#download-assignment", "assignment.yaml")

	first := lecturer.NewTab()
	lecturer.Open("about:blank")
	first.Open(public + "#" + fragment)
	first.Wait(testEnded + " && " + shows(".verdict", "0 of 100 points") + " && " + holds(external.PythonStarter()))
	first.Wait(shows(".description", "<b>Readers</b> share locks.") + " && " + shows(".requirements", "An older reader aborts."))
	audit(t, first)
	typeCode(first, partial)
	first.Wait(shows(".verdict", "At most"))
	// The partial solution passes one of the two schedules that the starter fails: 20 for that, and half of the starter's 40.
	const want = "40 of 100 points"
	if got := wholeTest(first); got != want {
		t.Errorf("the page gives %q, want %s", got, want)
	}
	if got := gradeWith(t, simulate, "python3.9", file, first.Download("#download", "mine.py")); got != want {
		t.Errorf("the command gives %s, want %s", got, want)
	}
	first.Close()

	// The next day, without the link.
	second := lecturer.NewTab()
	second.Open(public + "#view=protocol")
	second.Wait(shows("h1", "Homework 3") + " && " + holds(partial))
}

func gradeWith(t *testing.T, simulate, python, assignment, code string) string {
	interpreter := platform.Python(t, python)
	c := exec.Command(simulate, "test", "--assignment", "a.yaml", "./mine.py", "--format", "gradescope")
	c.Dir = t.TempDir()
	c.Env = append(c.Environ(), "PATH="+c.Dir+":"+os.Getenv("PATH"))
	for _, err := range []error{
		os.Symlink(interpreter, filepath.Join(c.Dir, "python3")),
		os.WriteFile(filepath.Join(c.Dir, "a.yaml"), []byte(assignment), 0o600),
		os.WriteFile(filepath.Join(c.Dir, "mine.py"), []byte(code), 0o600),
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	var grade struct{ Score float64 }
	if out, status := c.Output(); json.Unmarshal(out, &grade) != nil {
		t.Fatalf("%v: %s", status, out)
	}
	return fmt.Sprint(grade.Score, " of 100 points")
}
