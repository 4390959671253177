package shell

import (
	"encoding/hex"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const echoVariable = "SHELL_TEST_ECHO"

func TestMain(m *testing.M) {
	if os.Getenv(echoVariable) != "" {
		fmt.Printf("%x", strings.Join(os.Args[1:], "\x00"))
		return
	}
	m.Run()
}

// ordinary words have one spelling for all shells.
var ordinary = []string{
	"--theta", "0..1.2:0.3", "2pl,occ", "0.50,1e3", "--check=false", "crash:n1@1s+3s;kill:n2@2s", "5µs.sql",
	"throughput >= 90%", "x=100; r1(x) w1(x=x+10)", `skew\spec.yaml`, `C:\My Files\a.yaml`, "name != 'it''s'", "a|b", "a^b",
	"http://127.0.0.1:2357/#protocol=2pl&seed=1", "empirical:1ms*200,2ms", "@a", "a,@b", "a,", "-1,-2", "-a.b", "{a,b}", "#1", "データ",
}

// PowerShell changes the first of these words unless they are quoted, and keeps the second.
var (
	respelledLists = strings.Fields("1MB,500MB 1s,5s none,1s 100us,1ms uniform:72us,106us 1.5s,2ms 1kb,2 1,2Gb 1,1TB 1,1pb 1,1d 1,2L 1,2u 1,2y " +
		"1,2uy 1,2ul 1,2n 1,2lkb 1,0x1F 1,0b11 1,1e3 1,1.e2 1,.5 1,1.0 1,007 --a=1s,5s 1,0.00001 1,0.12345678901234567")
	keptLists = strings.Fields("1s 1MB 100us 0.50 1e3 0,16,1000000 0.0001,0.99 1ms,5ms 1ns,1m 1k,2M 1MiB,2B 2pl,occ 1..3,5 1s..5s:1s lognormal:1s,0.3 1%,5% 1,+2")
)

func TestListsOfNumericLiteralsAreQuoted(t *testing.T) {
	for _, word := range slices.Concat(respelledLists, keptLists) {
		want := word
		if slices.Contains(respelledLists, word) {
			want = `"` + word + `"`
		}
		if Portable(word) != want || Requote(word) != want || Join(word) != word {
			t.Errorf("%s is printed as %s and %s, and stored as %s", word, Portable(word), Requote(word), Join(word))
		}
	}
}

func TestPortableSpelling(t *testing.T) {
	for word, want := range map[string][2]string{
		"100µs":     {"100µs", "100µs"},
		"":          {`""`, `""`},
		"p99 < 1ms": {`"p99 < 1ms"`, `"p99 < 1ms"`},
		`my dir\`:   {`'my dir\'`, `"my dir\\"`},
		`\\wsl$\a`:  {`'\\wsl$\a'`, `"\\wsl$\a"`},
		"no!":       {"'no!'", `"no!"`},
		"it's $1":   {`'it'\''s $1'`, "'it''s $1'"},
	} {
		if got := [2]string{portableWord(word, false), portableWord(word, true)}; got != want {
			t.Errorf("%s: got %s, want %s", word, got, want)
		}
	}
	for _, word := range ordinary {
		if posix, windows := portableWord(word, false), portableWord(word, true); posix != windows {
			t.Errorf("%s on Windows, but %s elsewhere", windows, posix)
		}
	}
	for path, want := range map[string]string{"lab": "lab", `.\lab.exe`: `.\lab.exe`, `C:\My Files\lab.exe`: `C:\"My Files\lab.exe"`} {
		if got := executable(path, true); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestRequoteKeepsTheMeaning(t *testing.T) {
	const rest = "  [the same settings] > out  # it's row 1"
	want := Portable(ordinary...)
	if got := Requote(Join(ordinary...) + rest); got != want+rest {
		t.Errorf("got  %s\nwant %s", got, want+rest)
	}
	if got := Requote(want); got != want {
		t.Errorf("a second conversion gives %s", got)
	}
	if got := Split(want); !slices.Equal(got, ordinary) {
		t.Errorf("read back as %q", got)
	}
}

func TestOnlyPrintedDurationsAreRespelled(t *testing.T) {
	words := []string{"5µs", "--fsync", "lognormal:3.9µs,0.3", "--sql", "5µs.sql"}
	const stored, printed = "'5µs' --fsync 'lognormal:3.9µs,0.3' --sql '5µs.sql'", "5µs --fsync lognormal:3.9us,0.3 --sql 5µs.sql"
	got := []string{Join(words...), Portable(words...), Requote(stored)}
	if want := []string{stored, printed, printed}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWrapLeavesRoomForTheBackslash(t *testing.T) {
	parts := []string{"run", "--a 1", "--b 2"}
	for width, want := range map[int]string{
		19: "  run --a 1 --b 2",
		18: "  run --a 1 \\\n    --b 2",
		12: "  run \\\n    --a 1 \\\n    --b 2",
	} {
		if got := Wrap(parts, width, false); got != want {
			t.Errorf("width %d: got %q, want %q", width, got, want)
		}
	}
	if got := Wrap(parts, 12, true); got != "  run --a 1 --b 2" {
		t.Errorf("on one line: got %q", got)
	}
}

func TestBeforeFlagsKeepsValuesWhole(t *testing.T) {
	want := []string{"simulate run", `--a "it's --b"`, `--c 'x --d'`, "--e"}
	if got := BeforeFlags(strings.Join(want, " ")); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

// Each installed shell starts this executable, which prints its arguments.
func TestShellsReadWhatIsWritten(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv(echoVariable, "1")
	tried := 0
	for _, sh := range []struct {
		command, file string
		windows       bool
		more          []string
	}{
		{"sh", "a.sh", false, []string{"", "$HOME", "`a`", `"a"`, `a\`, `\\a`, "~"}},
		{"zsh", "a.sh", false, []string{"=a", "a?"}},
		{"cmd /c", "a.cmd", true, []string{"", `my dir\`, `\\wsl$\a`, "no!"}},
		{"pwsh -NoProfile -ExecutionPolicy Bypass -File", "a.ps1", true, []string{"it's $HOME", "`a`", `\\wsl$\a`, "“a’"}},
		{"pwsh -NoProfile -ExecutionPolicy Bypass -File", "legacy.ps1", true, nil},
	} {
		args := strings.Fields(sh.command)
		if _, err := exec.LookPath(args[0]); err != nil || OnWindows && !sh.windows || !OnWindows && args[0] == "cmd" {
			continue
		}
		tried++
		want, line := slices.Concat(ordinary, respelledLists, keptLists, sh.more), executable(self, sh.windows)
		if sh.file == "legacy.ps1" {
			line = "$PSNativeCommandArgumentPassing = 'Legacy'; " + line
		}
		for _, word := range want {
			line += " " + portableWord(word, sh.windows)
		}
		script := filepath.Join(t.TempDir(), sh.file)
		if err := os.WriteFile(script, []byte(line+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if args[0] == "cmd" { // Unlike the prompt, a batch file has a legacy encoding, and drops percent signs.
			t.Setenv("TYPED", line)
			script = "%TYPED%"
		}
		out, err := exec.Command(args[0], append(args[1:], script)...).CombinedOutput()
		decoded, _ := hex.DecodeString(strings.TrimSpace(string(out)))
		if got := strings.Split(string(decoded), "\x00"); err != nil || !slices.Equal(got, want) {
			t.Errorf("%s: %v: %.200s\ngot  %q\nwant %q", args[0], err, out, got, want)
		}
		t.Log("tried", args[0])
	}
	if tried == 0 {
		t.Error("found no shell")
	}
}
