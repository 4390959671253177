//go:build slow

package extended_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/experiments/prototest"
	"interleave/internal/base/shell"
	"interleave/reports"
)

// Each edit gives wait-die a timeout, a parameter, a reason, a message and a random number, in the same way.
var optionalFeatures = map[string][]string{
	"w.py": {
		"        # The lock", "        self.limit = self.param('limit', 0, (0, 99))\n        self.declare_reason('bored', 'waited too long')\n        # The lock",
		"        return wait(", `        if self.limit:
            self.count(2, self.version(op.key) + self.oldest_ts() % 3)
            self.after(1, lambda: 1 / 0).cancel()
            self.after(self.limit / 1000, lambda: self.send((self.shard + 1) % self.shards, [tx.id]))
        return wait(`,
		"    def finish", `    def receive(self, shard, numbers):
        if numbers[0] in self.transactions:
            self.kill(self.transactions[numbers[0]], "bored")

    def recover(self, tx):
        for key in tx.writes:
            self.queues.setdefault(key, []).append((tx, True))

    def finish`,
	},
	"W.java": {
		"    W() {", "    final int limit = param(\"limit\", 0, 0, 99);\n    W() {\n declareReason(\"bored\", \"waited too long\");",
		"        return waitFor(", `if (limit > 0) {
			count(2, version(op.key()) + oldestTs() % 3);
			after(java.time.Duration.ofSeconds(1), () -> { throw new Error(); }).cancel();
			after(java.time.Duration.ofMillis(limit), () -> send((shard + 1) % shards, tx.id));
		}
		return waitFor(`,
		"    /** Called after", `void receive(int shard, long[] numbers) {
			if (transactions.containsKey(numbers[0])) kill(transactions.get(numbers[0]), "bored");
		}
		void recover(Txn tx) {
			for (long key : tx.writes) queues.computeIfAbsent(key, k -> new ArrayList<>()).add(new Request(tx, true));
		}
		/** Called after`,
	},
	"w.cpp": {
		"    WaitDie() {", "int limit = param(\"limit\", 0, 0, 99);\nWaitDie() {\ndeclare_reason(\"bored\", \"waited too long\");",
		"        return wait_for(", `if (limit > 0) {
			count(2, version(op.key) + oldest_ts() % 3);
			cancel(after(std::chrono::seconds(1), [] { throw 1; }));
			after(std::chrono::milliseconds(limit), [this, tx] { send((shard + 1) % shards, {tx.id}); });
		}
		return wait_for(`,
		"    // Called after", `void receive(Number, const std::vector<Number>& numbers) override {
			if (const Txn* tx = transaction(numbers[0])) kill(*tx, "bored");
		}
		void recover(Txn tx) override {
			for (Key key : write_set(tx)) queues[key].push_back({tx, true});
		}
		// Called after`,
	},
}

func TestOneDigestInThreeLanguages(t *testing.T) {
	needs(t, "python3", "javac", "c++")
	p := program{t, t.TempDir(), ""}
	for name, edits := range optionalFeatures {
		p.run(0, words("new "+name))
		p.edit(name, edits...)
	}
	p.build("w")
	results := p.results("run --protocol ./w.py,./W.java,./w --param limit=0 --param limit=2 --distribution zipfian --keys 100 --clients 6" +
		" --duration 1s --warmup 20ms --election-timeout 50ms --fault crash:leader0@200ms+200ms")
	digests := map[string][]string{}
	for _, r := range results {
		digests[r.Digest] = append(digests[r.Digest], r.Protocol())
		if limited := strings.Contains(r.Command, "limit=2"); limited != (r.Aborts["bored"] > 0) || r.Aborts["wait-die"] == 0 {
			t.Errorf("%s: the aborts are %v", r.Command, r.Aborts)
		}
	}
	if len(results) != 6 || len(digests) != 2 {
		t.Errorf("got %v, want one digest for each limit", digests)
	}
}

// Each failure must be found, and its command must show it again.
func TestMistakesInPython(t *testing.T) {
	for _, c := range []struct{ old, new, property, message, replayed string }{
		{"(exclusive or other_exclusive)", "other_exclusive", "lost-update", "lost update", "NOT serializable"},
		{"other.first_ts < tx.first_ts", "False", "dirty-write", "blocked indefinitely", "waits"},
		{"other.first_ts < tx.first_ts", "other.ts < tx.ts", "starvation", "compare first_ts, not ts", "the older transaction is aborted"},
		{"in tx.keys", "in tx.writes", "release", "does finish(committed) release everything?", "wait-die"},
		{"pop(key)", "pop(key if committed else -1)", "aborted-read", "mine.py:37 in finish", "KeyError: -1"},
		{"in tx.keys", "in tx.reads | tx.writes", "wakeups", "which has finished: does finish release everything, after an abort too? calls of T1", "finish(aborted)"},
		{"return wait(blockers)", "wait(blockers)", "dirty-write", "access returned None", "is a return missing?"},
		{"return wait(blockers)", "exit()", "dirty-write", "SystemExit", "mine.py:32 in access"},
		{"if not blockers:", "if blockers: " + pythonHang(100) + "\n        if not blockers:", "dirty-write", "mine.py:28 in access", "is this loop endless?"},
		{"if not blockers:", "if not blockers or __import__('random').random() < 0.5:", "determinism", "two identical runs differ", "first:"},
	} {
		t.Run(c.new, func(t *testing.T) {
			t.Parallel()
			p := withStarter(t, c.old, c.new)
			report := p.testReport(1, "mine.py --only "+c.property)
			got := report.Properties[0]
			if report.Passed || got.Status != prototest.Failed || !strings.Contains(strings.Join(strings.Fields(got.Detail), " "), c.message) {
				t.Fatalf("got %+v, want a failure with %q", got, c.message)
			}
			if all, _ := p.output(anyCode, shell.Split(got.Replay)[1:], c.replayed); strings.Contains(all, "goroutine") {
				t.Errorf("%s shows a stack:\n%s", got.Replay, all)
			}
		})
	}
}

func TestPrintsAndErrorsOfWorkers(t *testing.T) {
	p := withStarter(t, "        if not blockers:", "        if tx.id == 5: print('at', tx)\n        assert tx.id < 400\n        if not blockers:")
	if err := os.Mkdir(filepath.Join(p.dir, "a b"), 0o700); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(filepath.Join(p.dir, "mine.py"), filepath.Join(p.dir, "a b", "mine.py")); err != nil {
		t.Fatal(err)
	}
	p.output(1, words("run --seed 1,2 --jobs 2 --distribution uniform --protocol", "a b/mine.py"),
		"at T5", "AssertionError mine.py:29 in access", `simulate run --protocol "a b/mine.py"`)
}

func TestPrintsOfAFileAreNoReports(t *testing.T) {
	const printed = `{"result": {"digest": "printed"}}`
	p := withStarter(t, "        if not blockers:", "        if tx.id == 5: print('{}\\n"+printed+"\\nsimulate: printed')\n        if not blockers:")
	for _, jobs := range []string{"1", "2"} {
		all, out := p.output(0, words("run --protocol ./mine.py --seed 1,2 --format json --jobs "+jobs+brief), "{} ", printed, "simulate: printed")
		if results, err := reports.ReadJSON(strings.NewReader(out)); err != nil || len(results) != 2 || strings.Contains(out, "printed") {
			t.Errorf("%s jobs: %d results, want 2: %v\n%s", jobs, len(results), err, all)
		}
	}
}

func TestMissingMethodsAreRefusedOrSkipped(t *testing.T) {
	p := withStarter(t)
	p.run(2, words("run --protocol ./mine.py --mix e"), "has no method scan")
	p.run(2, words("run --protocol ./mine.py --workload tpcc"), "has no method scan")
	p.run(2, words("run --protocol ./mine.py,2pl --workload bank --workload-param audit=0.1"+brief), "protocol mine, which has no method scan")
	p.run(0, words("run --protocol ./mine.py,2pl --workload bank --workload-param audit=0,0.1"+brief), "skipping workload bank with protocol mine: it has no method scan")
	p.run(2, words("run --protocol ./mine.py --fault crash:leader0@1s+1s"), "has no method recover")
	p.run(2, words("fuzz --protocol ./mine.py --fault-kinds crash"), "has no method recover")
	p.run(2, words("serve --protocol ./mine.py --out site"), "cannot run in a browser")
	p.run(2, words("measure --protocol ./mine.py --listen 127.0.0.1:0"), "other machines would not execute")
}

func TestStoredRunsBelongToTheirCode(t *testing.T) {
	p := withStarter(t, "from interleave", "from rule import dies\nfrom interleave", "other.first_ts < tx.first_ts", "dies(tx, other)")
	p.write("rule.py", "def dies(tx, other): return other.first_ts < tx.first_ts\n")
	const run = "run --protocol ./mine.py,occ --out out" + brief
	before := p.results(run)[0]
	p.wantFile("out/protocols/mine/rule.py", "def dies")
	p.wantFile("out/figures/captions.txt", "--protocol ./mine.py,occ")
	p.wantFile("out/spec.yaml", "mine@"+before.ProtocolFile.SHA256[:12])
	p.run(0, words("report out"), "mine")
	p.run(0, words("verify out --protocol ./mine.py"), "2 runs reproduced")

	p.edit("rule.py", "def", "# A comment changes nothing.\ndef")
	p.run(0, words("verify out --protocol ./mine.py"), "has other code than the stored runs", "2 runs reproduced")
	p.edit("rule.py", "other.first_ts < tx.first_ts", "True")
	p.run(1, words("verify out --protocol ./mine.py"), "has other code than the stored runs", "DIFFERENT")
	p.run(0, words("verify out --protocol-file out/protocols/mine/mine.py"), "2 runs reproduced")
	p.run(0, words("run --spec out/spec.yaml --protocol-file mine.py"), "has other code, which runs instead")
	if after := p.results(run)[0]; after.Digest == before.Digest || *after.ProtocolFile == *before.ProtocolFile {
		t.Errorf("an edit of an imported module gave the stored run, with %+v", after.ProtocolFile)
	}
	if kept, _ := filepath.Glob(filepath.Join(p.dir, "out/previous/*/protocols/mine/*.py")); len(kept) != 2 {
		t.Errorf("the earlier source is in %q, want two files", kept)
	}
}

func TestReportKeepsTheRowsOfAFile(t *testing.T) {
	p := withStarter(t)
	p.write("rows.yaml", "rows: [Old = 2pl victim=oldest, Base = 2pl, Ours = mine commit=parallel colour=red]\n")
	p.run(0, words("run --spec rows.yaml --protocol-file ./mine.py --out out --charts over-time"+brief))
	p.wantFile("out/figures/captions.txt", "over-time-commits.pdf")
	p.run(0, words("report out --relative-to Base --figures again --charts over-time"), "vs Base", "Old = 2pl victim=oldest; Base = 2pl; Ours = mine commit=parallel")
	p.wantFile("again/over-time-commits.svg", ">Ours<")
	p.wantFile("again/over-time-commits.svg", `stroke="#b3182b"`)
	p.run(0, words("verify out --protocol-file ./mine.py"), "identical contents")
}

func TestSourcesAreNeverReplaced(t *testing.T) {
	p := withStarter(t)
	const run = "run --protocol ./mine.py" + brief
	p.write("s.yaml", "history: mine.py\n")
	p.run(2, words(run+" --history mine.py"), "mine.py is also an input")
	p.run(2, words(run+" --spec s.yaml"), "mine.py is also an input")
	p.run(0, words(run+" --protocol occ --out out"))
	p.edit("out/protocols/mine/mine.py", "from interleave", "# my notes\nfrom interleave")
	p.write("out/figures/captions.txt", "my captions")
	p.run(0, words(run+" --protocol occ --out out"), "moved your")
	p.wantFile("out/previous/edited/protocols/mine/mine.py", "# my notes")
	p.wantFile("out/previous/edited/figures/captions.txt", "my captions")
	p.run(0, words("verify out --protocol ./mine.py"), "identical contents")
}

func TestDataExecutesNothing(t *testing.T) {
	p := withStarter(t, "from interleave", "open('executed', 'w').close()\nfrom interleave")
	link := strings.TrimSpace(p.run(0, words("run --protocol ./mine.py --print-link"+brief)))
	p.write("runs.json", p.run(0, words("run --protocol ./mine.py --out out --format json"+brief)))
	p.run(0, words("tune --protocol ./mine.py --vary retry --budget 40 --out search --distribution zipfian --clients 2 --requests 20 --warmup 5ms"))
	p.run(0, words("run --protocol-file ./mine.py --link", link), "results match the link")
	p.run(0, words("verify search --protocol ./mine.py"), "reproduced")
	if err := os.Remove(filepath.Join(p.dir, "executed")); err != nil {
		t.Fatal(err)
	}
	p.write("path.yaml", "protocol: ./mine.py\n")
	p.write("row.yaml", "rows: [Mine = ./mine.py]\n")
	for _, line := range []string{
		"run --spec path.yaml", "run --spec row.yaml", "run --spec out/spec.yaml", "nightly --spec path.yaml", "run --link " + link,
		"run --link protocol=./mine.py", "verify out", "verify runs.json", "verify search",
	} {
		p.run(2, words(line), "only the command line can name code to execute", "--protocol-file")
	}
	p.run(0, words("report out --html r.html"))
	p.run(0, words("compare out runs.json"))
	p.run(0, words("run --protocol ./mine.py --help"))
	if _, err := os.Stat(filepath.Join(p.dir, "executed")); err == nil {
		t.Error("the file was executed")
	}
}

func TestOtherCommands(t *testing.T) {
	p := withStarter(t, "        # The lock", "        self.die = self.param('die', False)\n        # The lock", "if any(", "if self.die or any(")
	p.run(1, words("schedule --protocol ./mine.py,2pl --param die=true b1 w2(x) w1(x)"), "mine", "starvation FAILED")
	p.run(0, words("list protocol ./mine.py"), "die a parameter of the file; true or false (default false)")
	p.run(0, words("explain --protocol ./mine.py"), "mine")
	p.run(0, words("verify --protocol ./mine.py --runs 2"+brief), "identical")
	p.run(0, words("fuzz --protocol ./mine.py --runs 2"), "2 runs · 0 failures", "its cases have no failures")
	p.run(0, words("tune --protocol ./mine.py --vary die --budget 40 --distribution zipfian --clients 4 --requests 20 --warmup 5ms"), "mine: 2 configurations")
	p.write("night.yaml", "protocol: mine\ndistribution: zipfian\nrequests: 200\nwarmup: 20ms\nclients: 8\nseed: 1..2\n")
	p.run(0, words("nightly --spec night.yaml --protocol-file mine.py"))
	p.edit("mine.py", "'die', False", "'die', False) or (True")
	p.output(anyCode, words("nightly --spec night.yaml --protocol-file mine.py"))
	p.wantFile("nightly/report.txt", "The file of a protocol has changed")
}

// The guide's example of a failure is real, and the guide is short enough to set as an assignment.
func TestGuide(t *testing.T) {
	guide, err := os.ReadFile("../../../docs/guides/protocol.md")
	if n := len(strings.Fields(strings.ReplaceAll(string(guide), "|", ""))); err != nil || n > 1200 {
		t.Errorf("the guide has %d words, want at most 1,200 (%v)", n, err)
	}
	_, shown, _ := strings.Cut(string(guide), "```\nFAILED")
	shown, _, _ = strings.Cut(shown, "```")
	p := withStarter(t, "(exclusive or other_exclusive)", "other_exclusive")
	if err := os.Rename(filepath.Join(p.dir, "mine.py"), filepath.Join(p.dir, "my2pl.py")); err != nil || shown == "" {
		t.Fatalf("no example (%v)", err)
	}
	out := p.run(1, words("test ./my2pl.py --schedules 100"))
	for line := range strings.Lines(shown) {
		if !strings.Contains(out, line) && !strings.Contains(line, "…") {
			t.Errorf("the guide shows %q, but the output is\n%s", line, out)
		}
	}
}

func TestPythonStarterPasses(t *testing.T) { testStarter(t, "a.py", "python3") }

func TestExamplesPreventWriteSkew(t *testing.T) {
	needs(t, "python3")
	var files []string
	for name := range examples {
		files = append(files, examplePath(name))
	}
	program{t, t.TempDir(), ""}.run(0, words("schedule --protocol", strings.Join(files, ","), "r1(x) r2(y) w1(y) w2(x) c1 c2"), "adaptive", "serializable")
}
