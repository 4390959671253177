//go:build long && unix

package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
)

// TestExampleModule follows docs/guides/extend.md.
func TestExampleModule(t *testing.T) {
	m := copyExampleModule(t, os.DirFS(checkout))
	m.sh(t, buildModule+" && go vet ./... && go test -ldflags=-s ./...", 0)
	t.Run("commands", m.useCommands)
	t.Run("policy", m.usePolicy)
	t.Run("web UI", m.watchProtocol)
	t.Run("after an edit", m.plantBug)
	t.Run("names of built-ins", m.replaceBuiltins)
}

func (m externalModule) useCommands(t *testing.T) {
	const booking = " --protocol predicate --workload booking"
	m.sh(t, "./research run --spec spec.yaml --out out --jobs 2"+shortRuns+" && ls out/figures", 0, "\npredicate ", "checks passed", "throughput.pdf")
	m.sh(t, "./research run --spec commit.yaml --clients 4"+shortRuns, 0, "2pl-waitdie presumed-nothing ", "checks passed")
	m.sh(t, "./research measure --failure-detection --election-timeout 10s --requests 200 --warmup 0s"+booking, 0, "predicate measured", "checks passed")
	m.sh(t, "./research measure --commit presumed-nothing", exitBadInput, "commit: presumed-nothing cannot be measured")
	m.sh(t, "./research verify out", 0, "9 runs reproduced")
	m.sh(t, "./research compare out out", 0, "identical to the baseline")
	m.sh(t, "./research nightly --spec out/spec.yaml --speed out/spec.yaml", 0, "Baseline recorded")
	m.sh(t, "./research tune --vary wait --budget 40"+booking+shortRuns, 0, "predicate: 2 configurations")
	m.sh(t, "./research run --print-link"+booking+shortRuns, 0, "note: the static web UI has only built-in")
	m.sh(t, "./research list workload booking", 0, "package: example.org/research/booking")
	m.sh(t, "./research __complete run --param predicate.", 0, "predicate.wait=")
	m.sh(t, "./research completion bash", 0, "__start_research research")
	m.sh(t, "./research version", 0, ", in example.org/research")
}

func (m externalModule) usePolicy(t *testing.T) {
	const budget = " --protocol occ --distribution zipfian --retry budget"
	if out := m.sh(t, `./research run --spec "$CHECKOUT/examples/storm.yaml" --mpl 0 --retry budget`, 0); strings.Contains(out, "collapsed") {
		t.Errorf("the budget does not end the storm:\n%s", out)
	}
	m.sh(t, "./research run --param budget.ratio=0.1,5 --out budgets"+budget+shortRuns+" && ./research verify budgets", 0, "budget.ratio", "2 runs reproduced")
	m.sh(t, "./research tune --vary ratio=50,100 --param burst=1000 --budget 40 --replication quorum"+budget, 0, "occ: 3 configurations")
	m.sh(t, "./research list policy budget", 0, "package: example.org/research/budget", "--retry budget")
}

func (m externalModule) watchProtocol(t *testing.T) {
	address := startServer(t, exec.Command(filepath.Join(m.dir, "research")))
	p := browser.Start(t, browser.Chromium, browser.Look{Still: true})
	p.Open(address + "#protocol=predicate,2pl&workload=booking&replication=quorum&requests=200&warmup=0s")
	p.Wait("location.hash.includes('digest=') && document.querySelectorAll('.rows svg').length == 2")
	p.Wait("document.querySelector('.run select').value == 'predicate'")
	p.Click("#settings")
	p.Wait("document.querySelector('dialog option[value=booking]')")
	p.Eval("void (location.hash = 'view=schedule&schedule=r1(x) w2(x) c1 c2&protocol=predicate')", nil)
	p.Wait("document.querySelector('.schedule .command')?.textContent.includes('--protocol predicate')")
}

func (m externalModule) plantBug(t *testing.T) {
	source := readPage(t, exampleModule+"/predicate/predicate.go")
	defer m.write(t, "predicate/predicate.go", source)
	m.write(t, "predicate/predicate.go", strings.Replace(source, "l.hi = op.End", "", 1))
	m.sh(t, "go build -ldflags=-s && ./research run --spec spec.yaml --out out"+shortRuns, exitFailed, "moved 9 runs of another build", "double booking")
	report := m.sh(t, "./research fuzz --protocol predicate --fault-kinds none --keep-going --runs 10", exitFailed)
	reproduce := regexp.MustCompile(`\./research run --.*`).FindString(report)
	m.sh(t, reproduce, exitFailed, "FAILED  predicate")
}

// replacements gives the example's protocol and workload the names of built-ins that other code
// refers to. Its package sorts before the built-ins, and so is initialized before most of them.
const replacements = `package early

import (
	_ "example.org/research/booking"
	_ "example.org/research/predicate"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/twophase"
	"interleave/workloads"
)

func init() {
	for _, name := range []string{"2pl", "calvin", "postgres", "innodb", "sqlite"} {
		p := *txnproto.MustProtocol("predicate")
		p.Name = name
		txnproto.Register(&p)
	}
	parallel := *twophase.Protocol
	parallel.Name = "parallel"
	commit.Register(&parallel)
	params := []txnproto.Param{{Name: "fraction", Kind: txnproto.ParamFloat, Default: "0.5"}}
	workloads.Register(workloads.Info{Name: "bank", Params: params}, func(_ txnproto.Params, clients int) (txnproto.Workload, error) {
		return workloads.New("booking", nil, clients)
	})
}
`

func (m externalModule) replaceBuiltins(t *testing.T) {
	const multiversion = "./research run --protocol si,mv2pl --distribution zipfian --format csv" + shortRuns + " 2>/dev/null"
	before := m.sh(t, multiversion, 0, "mv2pl")
	m.write(t, "early/early.go", replacements)
	m.write(t, "early.go", "package main\n\nimport _ \"example.org/research/early\"\n")
	m.sh(t, "go build -ldflags=-s", 0)
	if after := m.sh(t, multiversion, 0); after != before {
		t.Errorf("si and mv2pl lock rows as the built-in 2pl does, but replacing it changes their results:\n%s\n%s", before, after)
	}
	const note = "protocol calvin from example.org/research/early replaces the built-in of that name"
	m.sh(t, "./research list protocol calvin", 0, "simulate: note: "+note, "predicate locks")
	m.sh(t, "./research run --protocol calvin --commit parallel --workload bank --workload-param fraction=0.1 --format json"+shortRuns, 0,
		`"`+note+`"`, `"workload bank from example.org/research/early replaces`, `"commit parallel from example.org/research/early replaces`)
	m.sh(t, `./research run --protocol postgres,innodb,sqlite --sql "$CHECKOUT/examples/transfer.sql" --schema "$CHECKOUT/examples/bank.sql" --fixes --requests 50 --warmup 0s`, 0)
	m.sh(t, "./research list experiments", 0, "unavailable in this program")
	m.sh(t, "./research serve --out site", exitBadInput, "commit parallel is replaced")
}
