package grading

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/testutil/packed"
	"interleave/txnproto/external"
)

const own = "class Mine(Controller): pass\n"

func starterOf(name string) string {
	s, _ := external.NewStarter(name)
	return s.Text
}

// unpacked returns the submissions of an archive with these names and texts.
func unpacked(t *testing.T, files ...string) []Submission {
	t.Helper()
	t.Chdir(t.TempDir())
	writeFiles(t, map[string]string{"all.zip": packed.Zip(files...)})
	all, _, err := staging(t).InFolder("all.zip", "")
	if err != nil {
		t.Fatal(err)
	}
	return all
}

func TestNamesInExports(t *testing.T) {
	for entry, want := range map[string]string{
		"doejo_LATE_1024_5589_hw3 final (2).py":        "Canvas doejo 1024 true hw3 final (2).py",
		"doe--jo_late_1024_5589_locks-1.py":            "Canvas doe--jo 1024 true locks.py",
		"doe_7_8_hw-2.tar.gz":                          "Canvas doe 7 false hw.tar.gz",
		"doe_1024_5589_20260001_12_hw.py":              "Canvas doe 1024 false 20260001_12_hw.py",
		"team_1_1024_5589_hw.py":                       "Canvas team_1 1024 false hw.py",
		"王_1024_text.html":                             "Canvas 王 1024 false text.html",
		"LATE_anon_x7Kq2_5589_a.py":                    "anonymous Canvas anon_x7Kq2 x7Kq2 true a.py",
		"anon_12345_link.html":                         "anonymous Canvas anon_12345 12345 false link.html",
		"Zoe\u0308 Doe_77_assignsubmission_file":       "Moodle Zoë Doe 77 false .",
		"Participant_77_assignsubmission_onlinetext_":  "Moodle Participant 77 false .",
		"Jo Doe_77_assignsubmission_file_a_100_2_b.py": "Moodle Jo Doe 77 false a_100_2_b.py",
		"Default group_assignsubmission_file":          "Moodle Default group  false .",
		"ann_2026_01_hw.py":                            "",
		"ann_1024.py":                                  "",
	} {
		var got string
		if u, ok := parseUpload(entry); ok {
			got = fmt.Sprint(u.platform, " ", u.student.name, " ", u.id, " ", u.isLate, " ", u.name)
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", entry, got, want)
		}
	}
}

func FuzzUpload(f *testing.F) {
	f.Add("doe_LATE_1024_5589_a-1.py")
	f.Add("Jo_7_assignsubmission_file_")
	f.Fuzz(func(t *testing.T, entry string) {
		if u, ok := parseUpload(entry); ok && (u.name == "" || u.student.name == "") {
			t.Errorf("got %+v", u)
		}
		if name, _ := entryName(entry, 0); name != "" && (strings.HasPrefix(name, "/") || strings.Contains("/"+name+"/", "/../")) {
			t.Errorf("the entry is written to %s", name)
		}
	})
}

func TestWhatIsGraded(t *testing.T) {
	starter, java := starterOf("a.py"), "public class Mine extends Controller {}"
	nested := func(levels int) string {
		archive := packed.Zip("a.py", own)
		for range levels - 1 {
			archive = packed.Zip("in.zip", archive)
		}
		return archive
	}
	for _, c := range []struct {
		want  string // the path of the protocol, or ! and a part of the problem
		files []string
	}{
		{"my_solution.py", []string{"protocol.py", starter, "my_solution.py", "def broken(:"}},
		{"b.py", []string{"a.py", "# by me\r\n" + strings.ReplaceAll(starter, "\n", "\r\n"), "b.py", own, "interleave (1).py", own, "interleave-2.py", own}},
		{"protocol.py", []string{"protocol.py", strings.Replace(starter, "<", ">", 1), "b.py", own}},
		{"protocol.py", []string{"protocol.py", starter, "test_protocol.py", "import protocol"}},
		{"Mine.java", []string{"Protocol.java", starterOf("My2pl.java"), "Mine.java", java}},
		{"mine.cpp", []string{"protocol.cpp", starterOf("a.cpp"), "mine.cpp", ""}},
		{"latest.py", []string{"latest.py", own, "test_it.py", "import latest, Controller", "plot.py", "", "venv/lib/x.py", own}},
		{"protocol.py.txt", []string{"protocol.py.txt", own, "starter.py", starter}},
		{"a.py", []string{"a.py", own, "a.py.txt", "older"}},
		{"hw.zip/hw/a.py", []string{"hw.zip", packed.Zip(`hw\a.py`, own, "__MACOSX/hw/._a.py", "x", "hw/.git/b.py", own+"#")}},
		{"hw.zip/a.py", []string{"hw.zip", packed.TarGz("./a.py", own)}},
		{"hw.zip/Müller.py", []string{"hw.zip", packed.Zip("M\x81ller.py", own)}},
		{"hw.zip/in.zip/in.zip/a.py", []string{"hw.zip", nested(maxNesting)}},
		{"hw/a.py", []string{"hw.tar.gz", packed.TarGz("a.py", own+"# older"), "hw/a.py", own}},
		{"a.py", []string{"hw.zip", packed.Zip("a.py", own), "a.py", own}},
		{"a.py", []string{"report.rar", "Rar!", "a.py", own}},
		{"locks.py", []string{"helper.py", "class Base(Controller)", "locks.py", "import helper\nclass Locks(helper.Base)"}},
		{"!2 candidates", []string{"protocol.py", own, "protocol (1).py", own + "#"}},
		{"!2 candidates", []string{"1/a.py", own + "import b", "1/b.py", "", "2/a.py", own + "import b", "2/b.py", "#"}},
		{"!hw.rar cannot be unpacked: its format", []string{"hw.rar", "Rar!", "protocol.py", starter}},
		{"!damaged", []string{"hw.zip", packed.Zip("a.py", own)[:50]}},
		{"!password", []string{"hw.zip", strings.Replace(packed.Zip("a.py", own), "PK\x01\x02\x14\x00\x14\x00\x08", "PK\x01\x02\x14\x00\x14\x00\x09", 1)}},
		{"!at most 3 within", []string{"hw.zip", nested(maxNesting + 1)}},
		{"!at most 32", []string{"hw.zip", packed.Zip(strings.Repeat("d/", maxPathDepth)+"a.py", own)}},
		{"!outside the archive", []string{"hw.zip", packed.Zip("../../a.py", own)}},
		{"!outside the archive", []string{"hw.tgz", packed.TarGz("/a.py", own)}},
		{"!no .py", []string{"hw.zip", packed.Zip("a.py", "-> ../b.py"), "hw.tgz", packed.TarGz("a.py", "-> ../b.py")}},
		{"!no .py", []string{"essay.pdf", "", "a.ipynb", own}},
		{"!imports from hw:", []string{"Mine.java", "package hw;\nimport hw.util.Locks;" + java, "util/Locks.java", "package hw.util;"}},
	} {
		const folder = "Jo_77_assignsubmission_file/"
		files := []string{"Jo_77_assignsubmission_onlinetext/onlinetext.html", ""}
		for i := 0; i < len(c.files); i += 2 {
			files = append(files, folder+c.files[i], c.files[i+1])
		}
		all := unpacked(t, files...)
		problem, hasProblem := strings.CutPrefix(c.want, "!")
		if s := all[0]; len(all) != 1 || hasProblem && !strings.Contains(s.Problem, problem) ||
			!hasProblem && (s.Problem != "" || filepath.ToSlash(s.Path) != "all.zip/"+folder+c.want) {
			t.Errorf("%s: got %d rows, %s and %q, want %s", c.files[0], len(all), s.Path, s.Problem, c.want)
		}
	}
}

func TestCopiesAreRepaired(t *testing.T) {
	t.Chdir(t.TempDir())
	const java = "\ufeff// mine\npackage edu.hw;\nimport edu.hw.Locks;\nclass Mine extends Controller {}"
	writeFiles(t, map[string]string{
		"a/Mine.java": java, "a/Locks.java": "package edu.hw; class Locks {}", "b.py.txt": "\xff\xfex\x00",
		"c_101_2_mine-1.py": own + "import locks", "c_101_10_locks-2.py": "new", "c_101_9_locks-1.py": "old",
		"submissions.zip": packed.Zip("c_101_9_locks-1.py", "old"), "d.zip": packed.Zip("a.py", own),
	})
	all, ignored, err := staging(t).InFolder(".", "")
	if err != nil || len(all) != 4 || fmt.Sprint(ignored) != "[submissions.zip]" {
		t.Fatal(all, ignored, err)
	}
	for path, want := range map[string]string{
		filepath.Join(all[0].root, "locks.py"):   "new",
		all[1].file:                              "// mine\n\n\nclass Mine extends Controller {}",
		filepath.Join(all[1].root, "Locks.java"): " class Locks {}",
		all[2].file:                              "x",
		"a/Mine.java":                            java,
	} {
		if got, _ := os.ReadFile(path); string(got) != want {
			t.Errorf("%s has %q, want %q", path, got, want)
		}
	}
}

func TestOneRowForEachStudent(t *testing.T) {
	files := []string{
		"hw/doe_101_1_a.py", own, "hw/doe_LATE_101_2_notes.pdf", "", "hw/doe_102_3_a.zip", packed.Zip("a.py", own), "hw/doe_102_3_a/a.py", own,
		"hw/roe_103_text.html", "", "__MACOSX/hw/._doe_101_1_a.py", "",
	}
	all := unpacked(t, files...)
	var got []string
	for _, s := range all {
		got = append(got, fmt.Sprint(s.Name, "=", s.ID, " ", s.isLate, " ", s.Problem == ""))
	}
	if want := "[doe 101=doe-101 true true doe 102=doe-102 false true roe=roe false false]"; fmt.Sprint(got) != want {
		t.Errorf("got %v, want %s", got, want)
	}
	if again := unpacked(t, files...); again[1].digest() != all[1].digest() || again[1].file == all[1].file {
		t.Error("the key of a stored grade depends on the temporary directory")
	}
}

func TestBudgetOfAnArchive(t *testing.T) {
	t.Chdir(t.TempDir())
	half := strings.Repeat("0", 1000)
	for _, c := range []struct {
		archive  string
		isBeyond bool
	}{
		{packed.Zip("a", half, "b", half), false},
		{packed.Zip("a", half, "b", half+"0"), true},
		{packed.TarGz("a", "", "b", "", "c", ""), true},
		{packed.TarGz(".hidden", half+half), true},
	} {
		writeFiles(t, map[string]string{"a.zip": c.archive})
		u, _ := staging(t).newUnpacker(2000, 2)
		err := errors.Join(u.unpack("a.zip", "."), u.root.Close())
		if errors.Is(err, errLimit) != c.isBeyond || err != nil && !c.isBeyond {
			t.Errorf("got %v, want beyond the limit to be %t", err, c.isBeyond)
		}
	}
}
