//go:build slow && unix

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
	"interleave/txnproto/external"
)

const noWait = `title: Homework 3
description: |
  Abort whatever would wait. <b>Readers</b> share locks.
shards: 1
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

// holds returns a JavaScript condition: the editor has the code.
func holds(code string) string { return "document.getElementById('code')?.value === " + quote(code) }

// sharedLink returns what a button copies.
func sharedLink(p *browser.Page, button string) (link string) {
	p.Eval("void (navigator.clipboard.writeText = async text => { window.copied = text })", nil)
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

// A lecturer sets a task and shares it. A student solves it over two visits and two tabs, and hands in the download.
func TestAssignmentFromItsLinkToItsGrade(t *testing.T) {
	t.Parallel()
	needsPyodide(t)
	simulate := filepath.Join(t.TempDir(), "simulate")
	if said, err := exec.Command("go", "build", "-o", simulate, "interleave/cmd/simulate").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	const dies = "any(other.first_ts < tx.first_ts for other in blockers)"
	// Before Python 3.14, these annotations would not load.
	annotated := strings.Replace(external.PythonStarter(), "    def finish(", "    spare: List[Later] | None\n\n    def finish(", 1)
	partial, solution := strings.Replace(annotated, dies, "op.writes or "+dies, 1), strings.Replace(annotated, dies, "blockers", 1)

	browser.Each(t, browser.Look{Width: 1366, Height: 768, Still: true}, func(t *testing.T, lecturer *browser.Page) {
		// The storage of the browser belongs to an address.
		own, public := listen(t, Handler(built(t))), listen(t, Handler(built(t)))
		lecturer.Open(own + "#view=protocol")
		lecturer.Wait(testEnded)
		typeCode(lecturer, solution)
		lecturer.Click("#edit-assignment")
		for _, c := range [][2]string{{noWait + "shard: 1", shows("dialog", `16:1: the key "shard" is unknown`)}, {noWait, shows("h1", "Homework 3")}} {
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
		verdicts := map[string]string{}
		verdicts[first.Download("#download", "mine.py")] = wholeTest(first)
		first.Close()

		// The next day, without the link.
		second, third := lecturer.NewTab(), lecturer.NewTab()
		for _, p := range []*browser.Page{second, third} {
			p.Open(public + "#view=protocol")
			p.Wait(shows("h1", "Homework 3") + " && " + holds(partial))
		}
		typeCode(third, solution)
		third.Close()
		second.Wait(shows(".notice", "Another tab has saved a newer draft."))
		second.Click(".notice button")
		second.Wait(shows(".verdict", "At most 100") + " && " + holds(solution))
		verdicts[second.Download("#download", "mine.py")] = wholeTest(second)

		// The partial solution passes one of the two schedules that the starter fails: 20 for that, and half of the starter's 40.
		for code, want := range map[string]string{partial: "40 of 100 points", solution: "100 of 100 points"} {
			if verdicts[code] != want {
				t.Errorf("the page gives %q, want %s", verdicts[code], want)
			}
			for _, python := range []string{"python3.9", "python3", "python3.14"} {
				t.Run(python, func(t *testing.T) {
					if got := gradeWith(t, simulate, python, file, code); got != want {
						t.Errorf("the command gives %s, want %s", got, want)
					}
				})
			}
		}
	})
}

func gradeWith(t *testing.T, simulate, python, assignment, code string) string {
	interpreter, err := exec.LookPath(python)
	if err != nil {
		t.Skip(err)
	}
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

// The drafts need no Python, which these pages do not get.
func TestNoDraftIsLost(t *testing.T) {
	t.Parallel()
	files := map[string][]byte{}
	for name, content := range built(t) {
		if !strings.HasPrefix(name, pythonFolder) {
			files[name] = content
		}
	}
	starter := external.PythonStarter()
	// reaches opens the listed drafts by keyboard, until one is the code.
	reaches := func(t *testing.T, p *browser.Page, code string) {
		t.Helper()
		p.Focus()
		for range 10 {
			p.Eval("document.getElementById('drafts').focus()", nil)
			p.Press("Enter")
			p.Wait("document.querySelector('dialog[open]')")
			p.Eval("document.querySelector('.versions li:last-child button').focus()", nil)
			p.Press("Enter")
			var found bool
			if p.Eval(holds(code), &found); found {
				return
			}
		}
		t.Errorf("no draft is %q", code)
	}
	browser.Each(t, browser.Look{Still: true}, func(t *testing.T, p *browser.Page) {
		open := func(p *browser.Page, address, code string) {
			p.Open(address)
			p.Wait(holds(code))
		}

		// Two tabs, and a third that has only looked.
		address := listen(t, Handler(files)) + "#view=protocol&assignment=deadlocks"
		p = p.NewTab() // In Firefox, the first window keeps the keyboard in its address bar.
		other, idle := p.NewTab(), p.NewTab()
		for _, tab := range []*browser.Page{p, other, idle} {
			open(tab, address, starter)
		}
		p.Focus()
		typeCode(p, "mine")
		p.Eval("document.getElementById('code').select()", nil)
		p.Eval("document.getElementById('code').focus()", nil)
		p.Type("x")
		for i := range 30 {
			typeCode(p, fmt.Sprint("one ", i))
			typeCode(other, fmt.Sprint("other ", i))
		}
		idle.Wait(shows(".notice", "newer draft"))
		idle.Reload()
		idle.Wait("/^(one|other) 29$/.test(document.getElementById('code')?.value)")
		p.Reload()
		p.Wait(holds("one 29"))
		p.Eval("document.getElementById('drafts').focus()", nil)
		p.Press("ArrowDown", "ArrowDown")
		p.Wait(holds("one 29"))
		choose(p, "#assignment", "optimistic")
		p.Wait(holds(starter))
		typeCode(p, "optimist")
		choose(p, "#assignment", "deadlocks")
		p.Wait(holds("one 29"))
		choose(p, "#assignment", "optimistic")
		p.Wait(holds("optimist"))
		for _, code := range []string{"mine", "one 29", "other 29"} {
			reaches(t, p, code)
		}

		// What release 0.11.0 has stored and shared.
		address = listen(t, Handler(files))
		p.Open(address + "#view=none")
		p.Eval(`void (localStorage['interleave / draft'] = '"latest"', sessionStorage['interleave / draft'] = '"of the tab"',
			localStorage['interleave / earlier drafts'] = '[{"time": 2, "text": "replaced"}, {"time": 1, "text": "first"}]')`, nil)
		open(p, address+"#view=protocol&assignment=deadlocks&editor=true", "of the tab")
		open(other, address+"#view=protocol&assignment=deadlocks&editor=true", "latest")
		open(idle, address+"#view=protocol&editor=true", "latest")
		open(idle, address+"#view=protocol&assignment=optimistic&code=shared%0D%0A", "shared\n")
		idle.Wait(shows("h1", "Optimistic validation") + " && " + shows(".offer", "It has not run"))
		for _, code := range []string{"replaced", "first", "of the tab"} {
			reaches(t, other, code)
		}

		for name, prepare := range map[string]string{
			"full":      "(() => { for (let n = 2 ** 22; n >= 1; n /= 2) try { for (;;) localStorage.setItem(localStorage.length, 'x'.repeat(n)) } catch {} })()",
			"forbidden": "['localStorage', 'sessionStorage'].forEach(name => Object.defineProperty(window, name, {get() { throw new DOMException('', 'SecurityError') }}))",
		} {
			tab := p.NewTab()
			tab.Open(listen(t, Handler(files)) + "#view=none")
			tab.Eval(prepare, nil)
			visit(tab, "view=protocol&assignment=deadlocks")
			tab.Wait(holds(starter))
			typeCode(tab, name)
			tab.Wait(shows(".notice[role=alert]", "cannot keep your draft"))
			choose(tab, "#assignment", "")
			tab.Wait(holds(starter))
			choose(tab, "#assignment", "deadlocks")
			if got := tab.Download(".notice button", "mine.py"); got != name {
				t.Errorf("the download is %q, want %q", got, name)
			}
			if name == "full" {
				tab.Eval("localStorage.clear()", nil)
				typeCode(tab, "saved")
				tab.Wait("!document.querySelector('.notice')")
			}
		}
	})
}
