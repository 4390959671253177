//go:build long

package extended_test

import (
	"math"
	"testing"
)

// The examples and the starter predict what the built-in protocols do.
func TestExamplesMatchTheBuiltIns(t *testing.T) {
	p := withStarter(t)
	files := map[string]string{"./mine.py": "2pl-waitdie"}
	for name, builtIn := range examples {
		files[examplePath(name)] = builtIn
	}
	for file, builtIn := range files {
		if builtIn == "" {
			continue
		}
		var own, theirs float64
		for _, r := range p.results("run --distribution zipfian --replication quorum --requests 5000 --seed 1..3 --protocol " + file + "," + builtIn) {
			if r.ProtocolFile != nil {
				own += r.Throughput
			} else {
				theirs += r.Throughput
			}
		}
		if t.Logf("%s has %.3f times the throughput of %s", file, own/theirs, builtIn); !(math.Abs(own/theirs-1) <= 0.05) {
			t.Error("want a difference of at most 5%")
		}
	}
}

func TestErrorsOfOtherLanguages(t *testing.T) {
	needs(t, "javac", "c++")
	p := program{t, t.TempDir(), ""}
	p.run(0, words("new J.java"))
	p.edit("J.java", "return waitFor(blockers);", "System.out.println(\"debugging\"); return waitFor(blockers.get(5));")
	p.blames(1, "schedule --protocol J.java b1 w2(x) w1(x)", "debugging", "IndexOutOfBoundsException", "J.java:37 in access")
	p.edit("J.java", "private final Map", "static final Map")
	p.blames(1, "test J.java", "all shards would share the field queues")
	p.edit("J.java", "static final Map", "Mop")
	p.blames(2, "run --protocol J.java", "J.java does not compile:", "J.java:11")
	p.run(0, words("new c.cpp"))
	p.edit("c.cpp", "return wait_for(blockers);", `std::printf("debugging"); if (tx.id == 1) std::abort(); return wait_for(blockers.at(5));`)
	p.build("c")
	p.blames(1, "schedule --protocol ./c b1 w2(x) w1(x)", "debugging", "./c: access(T1, update", "signal: aborted")
	p.run(2, words("test c"), "did you mean ./c?")
	p.run(0, words("run --protocol ./c --clients 1 --requests 20 --distribution uniform --out out"), "--spec out/spec.yaml --protocol-file ./c")
	p.wantFile("out/protocols/c/c.cpp", "debugging")
	p.edit("c.cpp", "debugging", "edited")
	p.run(0, words("verify out --protocol ./c"), "c.cpp is newer than ./c", "1 run reproduced")
	p.blames(1, "schedule --protocol ./c w1(y) b2 w3(x) w2(x)", "exception: vector")
}

func TestProtocolWithoutIsolationPasses(t *testing.T) {
	p := withStarter(t, "if not blockers:", "if True:", starterDeclarations, `isolation="none", reads="final", writes="at-prepare"`)
	p.run(0, words("test mine.py --schedules 100"), "at the isolation level none")
}

func TestLackingDeclarationsAreNamed(t *testing.T) {
	const want = `also pass with reads="locked", writes="deferrable"`
	withStarter(t, `, reads="locked", writes="deferrable"`, "").run(0, words("test mine.py --schedules 100"), want)
}

func TestCompiledStartersPass(t *testing.T) {
	testStarter(t, "A.java", "javac")
	testStarter(t, "a.cpp", "c++")
}

func TestExamplesPass(t *testing.T) {
	needs(t, "python3")
	for name := range examples {
		program{t, t.TempDir(), ""}.run(0, words("test --schedules 200", examplePath(name)), "PASSED")
	}
}
