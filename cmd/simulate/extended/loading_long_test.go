//go:build long && linux

package extended_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

func TestUndeclaredDataOfCompiledLanguages(t *testing.T) {
	java := starterAt(t, "J.java", "    J() {", `static boolean die() {
			try { return java.nio.file.Files.readString(java.nio.file.Path.of("cfg.txt")).contains("1"); } catch (Exception e) { return false; }
		}
		final boolean die = die();
		J() {`, "if (blockers.isEmpty())", "if (die && !blockers.isEmpty()) return abort(\"wait-die\");\nif (blockers.isEmpty())")
	java.put("cfg.txt", "DIE = 0\n")
	java.wantEditNoticed("./J.java", "cfg.txt", false)

	cpp := starterAt(t, "c.cpp", "#include <map>", "#include <fstream>\n#include <map>\n"+`std::string text; bool die = std::getline(std::ifstream("cfg.txt"), text) && text.back() == '1';`,
		"if (blockers.empty())", "if (die && !blockers.empty()) return abort(\"wait-die\");\nif (blockers.empty())")
	cpp.put("cfg.txt", "DIE = 0\n")
	cpp.build("c")
	cpp.wantEditNoticed("./c", "cfg.txt", false)
}

func TestEditsOfWhatJavaLoads(t *testing.T) {
	p := starterAt(t, "src/J.java", "if (other.firstTs", "if (util.Cfg.DIE != die || other.firstTs",
		"    J() {", `final int die = Integer.parseInt(java.nio.file.Files.readString(dataFile("cfg.json")));`+"\nJ() throws Exception {")
	p.put("src/util/Cfg.java", "package util; public class Cfg { public static final int DIE = 0; }", "src/cfg.json", "0")
	p.wantEditNoticed("src/J.java", "src/util/Cfg.java", true)
	p.wantEditNoticed("src/J.java", "src/cfg.json", false)
}

func TestEditsOfWhatCppLoads(t *testing.T) {
	p := starterAt(t, "c.cpp", "#include <utility>", `#include "lib/rule.hpp"`, "if (other.first_ts", "if (die || other.first_ts",
		"    WaitDie() {", `bool die = param("die", false) || std::ifstream(data_file("cfg.json")).get() == '1';`+"\nWaitDie() {")
	p.put("lib/rule.hpp", "#include <fstream>\n", "cfg.json", "0")
	p.build("c")
	p.wantEditNoticed("./c", "cfg.json", false)
	p.wantFile("out/protocols/c/lib/rule.hpp", "fstream")
	p.edit("lib/rule.hpp", "\n", "\n\n")
	p.run(0, words("list protocol ./c"), "lib/rule.hpp is newer than ./c: to use your changes, build it again")

	p.edit("c.cpp", "bool die", `int n = param("n", 3); double x = param("x", 0.5); bool s = param("s", "old"); bool die`)
	out, _ := exec.Command("c++", "-std=c++17", "-fsyntax-only", filepath.Join(p.dir, "c.cpp")).CombinedOutput()
	if strings.Count(string(out), "error") != 3 || !strings.Contains(string(out), "param needs the bounds") {
		t.Errorf("want an error for each parameter without bounds or choices:\n%s", out)
	}
}

func TestJavaFiles(t *testing.T) {
	for _, c := range [][3]string{
		{"import", "/* Lab 2 */\npackage edu.cs;\nimport", `J.java must be in no package, like the library: remove "package edu.cs;"`},
		{"import", "\ufeffimport", "J.java begins with a byte order mark"},
		{"    J() {", "static class Table { static final Map<Long, Txn> owners = new HashMap<>(); }\nJ() {", "share the field owners of Table"},
	} {
		if all, _ := starterAt(t, "J.java", c[0], c[1]).output(2, words("list protocol J.java"), c[2]); strings.Count(all, "\n") > 3 {
			t.Errorf("want only the cause:\n%s", all)
		}
	}
	p := starterAt(t, "Übung 1/J.java", "    J() {", `static final List<Long> NONE = List.of(), EMPTY = java.util.Collections.emptyList();
		static class Log { static boolean verbose; }
		enum Mode { SHARED }
		J() {`)
	p.put("bin/java", "#!/bin/sh\necho an older JVM; exit 1")
	t.Setenv("PATH", filepath.Join(p.dir, "bin")+":"+os.Getenv("PATH"))
	t.Setenv("LC_ALL", "C")
	p.run(0, words("schedule w1(x) c1 --protocol", "Übung 1/J.java"), "serializable")
}
