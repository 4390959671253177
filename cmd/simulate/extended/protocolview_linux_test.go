//go:build slow

package extended_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
	"interleave/internal/testutil/suite"
	"interleave/internal/testutil/webclient"
)

// A write then ignores read locks.
const rightLine, wrongLine = "(exclusive or other_exclusive)", "other_exclusive and True"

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
	suite.SkipInSample(t)
	browser.Each(t, browser.Look{Width: 1366, Height: 768, Still: true}, func(t *testing.T, page *browser.Page) {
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
	})
}

func TestWorkersRunNoTextOfThePage(t *testing.T) {
	p := withStarter(t)
	address, mark := p.serve("./mine.py"), filepath.Join(p.dir, "ran")
	for _, query := range []string{"", "?tests"} {
		for _, c := range []struct {
			method string
			params map[string]any
			want   string
		}{
			{"protocol.test", map[string]any{"code": fmt.Sprintf("open(%q, 'w')", mark)}, "only the browser's sandbox"},
			{"protocol.test", map[string]any{"file": "./mine.py"}, "is not loaded"},
			{"protocol.test", map[string]any{"file": "mine", "assignment": "run: {script: mine.py}"}, "only the editor"},
			{"protocol.compare", map[string]any{"file": "mine"}, "only the editor"},
		} {
			if _, problem := webclient.ConnectWith(t, address, query).Call(c.method, c.params); !strings.Contains(problem, c.want) {
				t.Errorf("%s%s %v: got %q, want %q", c.method, query, c.params, problem, c.want)
			}
		}
	}
	if _, problem := webclient.ConnectWith(t, address, "?tests").Call("watch.plan", map[string]any{}); !strings.Contains(problem, "does not exist") {
		t.Errorf("a worker that is not confined accepts a link: %s", problem)
	}
	if _, err := os.Stat(mark); err == nil {
		t.Error("the code has run")
	}
}

func TestServeFollowsModulesAndCompilers(t *testing.T) {
	suite.SkipInSample(t)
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

// The schedule gives neither its transactions nor its keys in the order of their numbers.
func TestExplainNamesWhatTheScheduleDoes(t *testing.T) {
	suite.SkipInSample(t)
	needs(t, "javac", "c++")
	p := withStarter(t, "        blockers = []", `        print("at", tx, f"{op.key}", tx.id, f"{op.key:02d}", self.version(op.key))
        tx.seen = Seen(op.key)
        assert len(self.queues) < 3
        blockers = []`, "class WaitDie", "class Seen:\n    def __init__(self, key):\n        self.keys = {key}\n        self.me = self\n\nclass WaitDie")
	p.run(0, words("new J.java"))
	p.edit("J.java", "        List<Txn> blockers", `System.out.println("at " + tx + " " + Op.name(op.key())); List<Txn> blockers`)
	p.run(0, words("new c.cpp"))
	p.edit("c.cpp", "        std::vector<Txn> blockers;", `std::cerr << "at " << tx; std::printf(" %s\n", Op::name(op.key).c_str()); std::vector<Txn> blockers;`)
	p.build("c")
	const schedule = "w7(y) r3(x) w3(y) c7"
	for file, state := range map[string]string{
		"./mine.py": "at T7 y 7 01 0 | queues = {y: [(T7, True)]} | T7.seen = Seen(keys={y}, me=…)",
		"./J.java":  "queues = {1: [Request[tx=T7, exclusive=true]]} | (y is key 1)",
		"./c":       "queue of y = T7:X",
	} {
		all, standard := p.output(0, words("schedule --explain --protocol "+file, schedule), "prints: at T7 y", state, "access(T3, update y) → aborted (wait-die)")
		if all != standard {
			t.Errorf("%s prints to standard error:\n%s", file, all)
		}
	}
	p.run(1, words("schedule --explain --protocol ./mine.py", "w1(x) w1(y) w1(z)"), "AssertionError", "access(T1, update z) → fails, at mine.py:28", "prints: at T1 z")
	p.run(0, words("schedule --explain --retry --protocol ./mine.py", "w1(x) w2(x) c1"), "queues = {x: [(T2', True)]}")

	p.edit("mine.py", rightLine, wrongLine)
	p.run(1, words("schedule --explain --protocol ./mine.py", "cluster(2): r1(k1) w2(k1) w1(k1) c2 c1"),
		"s2 access(T2, update k1) → granted, at mine.py:37 ^^ wrong: T1 has read key 1", "s2 access(T1, update k1) again → granted", "lost update")
	p.run(2, words("schedule --explain --protocol 2pl", "cluster(2): r1(k1)"), "explain: does not apply")
}
