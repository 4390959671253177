//go:build long && linux

package extended_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/webclient"
)

func shows(selector, text string) string {
	return fmt.Sprintf("[...document.querySelectorAll(%q)].some(e => !e.closest('.stale') && e.innerText.includes(%q))", selector, text)
}

// save edits the file, and waits for the reload of the page.
func (p program) save(page *browser.Page, edits ...string) {
	p.t.Helper()
	page.Eval("void (window.isOld = true)", nil)
	p.edit("mine.py", edits...)
	page.WaitAcrossReloads("!window.isOld && document.readyState == 'complete'")
}

func TestSavingUpdatesEveryView(t *testing.T) {
	page := browser.Start(t, browser.Chromium, browser.Look{Width: 1366, Height: 768, Still: true})
	p := withStarter(t)
	address := p.serve("./mine.py")
	const experiment = "#view=experiment&distribution=zipfian&keys=30&clients=8&requests=100&replication=quorum&seed=1&protocol="
	const marks = "[...document.querySelectorAll('.history + div a')].map(a => a.textContent.startsWith('From older code')).join()"
	page.Open(address + experiment + "mine")
	page.Wait(marks + " == 'false'")
	page.Open(address + "#view=schedule&protocol=mine&step=end&schedule=r1(x)+w2(x)+c2+w1(x)+c1")
	page.Wait(shows(".verdict", "T2 aborts") + " && " + shows(".state", "finish(T1, committed)"))

	p.save(page, rightLine, wrongLine)
	page.Wait(shows(".verdict", "lost update"))
	page.Click("nav [data-view=protocol]")
	page.Wait(shows(".explain", "Wrong: access(T2, update k1) → granted, at mine.py:29") + " && " + shows(".answered", "return GRANTED"))

	t.Log("The history marks the experiment whose protocol has been edited since, and so do its results.")
	page.Open(address + experiment + "2pl")
	page.Wait(marks + " == 'false,true'")
	page.Click(".history")
	page.Click(".history + div a:nth-child(2)")
	page.Wait(shows(".experiment", "older code in mine.py"))

	page.Open(address + "#protocol=mine,2pl&distribution=zipfian&keys=30&clients=8&requests=300&replication=quorum")
	page.Wait(shows(".run footer", "Show the violation") + " && " + shows(".answer", "1 of 2 runs failed"))
	page.Click(".run footer .link")
	page.Wait(shows(".origin", "The run has this") + " && " + shows(".command", "--protocol ./mine.py"))
	page.Click("nav [data-view=watch]")

	p.save(page, wrongLine, "1 / 0")
	page.Wait(shows(".run .error", "ZeroDivisionError") + " && " + shows(".run footer", "of latency"))
	p.save(page, "1 / 0", "1 /")
	page.Wait(shows(".run .error", "SyntaxError") + " && " + shows(".run footer", "of latency"))
	page.Click(".run .about a")
	page.Wait(shows(".cause", "SyntaxError"))

	p.save(page, "1 /:", rightLine+":")
	page.Wait(shows(".verdict", "Passes 17 properties"))
	page.Click("nav [data-view=watch]")
	page.Wait(shows(".provenance", "Simulated by") + " && !" + shows(".answer", "failed"))
	page.Click("nav [data-view=cluster]")
	page.Wait(shows(".command", "--protocol ./mine.py"))
}

func TestServeFollowsModulesAndCompilers(t *testing.T) {
	needs(t, "javac", "c++")
	p := withStarter(t, "from interleave", "import rule\nfrom interleave", `"wait-die")`, "rule.REASON)")
	p.write("rule.py", "REASON = 'wait-die'")
	p.run(0, words("new J.java"))
	p.run(0, words("new c.cpp"))
	p.build("c")
	address := p.serve("./mine.py,./J.java,./c")
	want := func(protocol, text string) {
		t.Helper()
		result, problem := webclient.ConnectWith(t, address, "?tests").Call("protocol.replay", map[string]any{"file": protocol, "schedule": "w1(x) w2(x)"})
		var plain any
		if _ = json.Unmarshal(result, &plain); !strings.Contains(fmt.Sprint(plain, problem), text) {
			t.Errorf("%s: got %v%s, want %q", protocol, plain, problem, text)
		}
	}
	p.write("rule.py", "REASON = 'no-wait'")
	p.edit("J.java", `"wait-die"`, `"no-wait"`)
	p.edit("c.cpp", `"wait-die"`, `"no-wait"`)
	want("mine", "aborted (no-wait)")
	want("j", "aborted (no-wait)")
	want("c", "c.cpp is newer")
	p.build("c")
	want("c", "aborted (no-wait)")

	p.write("rule.py", "from other import REASON")
	want("mine", "ModuleNotFoundError")
	p.write("other.py", "REASON = 'pending'")
	want("mine", "aborted (pending)")
}

func TestExplainInCompiledLanguages(t *testing.T) {
	needs(t, "javac", "c++")
	p := program{t, t.TempDir(), ""}
	p.run(0, words("new J.java"))
	p.edit("J.java", "        List<Txn> blockers", `System.out.println("at " + tx + " " + Op.name(op.key())); List<Txn> blockers`)
	p.run(0, words("new c.cpp"))
	p.edit("c.cpp", "        std::vector<Txn> blockers;", `std::cerr << "at " << tx; std::printf(" %s\n", Op::name(op.key).c_str()); std::vector<Txn> blockers;`)
	p.build("c")
	p.wantExplained("./J.java", "queues = {1: [Request[tx=T7, exclusive=true]]} | (y is key 1)")
	p.wantExplained("./c", "queue of y = T7:X")
}
