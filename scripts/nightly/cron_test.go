package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
)

// stockTools returns a directory with only commands that both Linux and a stock macOS have.
func stockTools(t *testing.T) string {
	dir := t.TempDir()
	for _, name := range []string{"bash", "cat", "cp", "dirname", "mkdir", "tail"} {
		path, err := exec.LookPath(name)
		if err == nil {
			err = os.Symlink(path, filepath.Join(dir, name))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// TestCron: a mail calls Interleave worse when a night has found that, and at no other time.
func TestCron(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no cron")
	}
	tools := stockTools(t)
	script, err := os.ReadFile("cron")
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		git, build, night string // statuses
		subject, text     string // "": no mail
		status            int
	}{
		"quiet":            {"0", "0", "0", "", "", 0},
		"worse":            {"0", "0", "1", "Interleave nightly: regression", "tonight's report", 1},
		"inconclusive":     {"0", "0", "3", "Interleave nightly: inconclusive", "tonight's report", 3},
		"no network":       {"1", "0", "1", "Interleave nightly: git pull failed", "git says why", 1},
		"does not build":   {"0", "1", "0", "Interleave nightly: go build failed", "go says why", 1},
		"cannot compare":   {"0", "0", "2", "Interleave nightly: comparison failed", "status 2.\n\ngit says why\ngo says why\nthe night says why", 2},
		"takes for ever":   {"0", "0", "124", "Interleave nightly: comparison failed", "status 124", 124},
		"report of before": {"0", "1", "1", "Interleave nightly: go build failed", "go says why", 1},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for file, text := range map[string]string{
				"clone/scripts/nightly/cron": string(script),
				"clone/nightly/report.txt":   "the report of the night before\n",
				"bin/git":                    "#!/bin/sh\necho git says why\nexit " + c.git + "\n",
				"bin/go":                     "#!/bin/sh\necho go says why\ncp \"$NIGHT\" nightly/job\nexit " + c.build + "\n",
				"bin/mail":                   "#!/bin/sh\necho \"$@\" >>\"$MAILS\"\ncat >>\"$MAILS\"\n",
				"night":                      "#!/bin/sh\necho the night says why\n[ " + c.night + " = 1 -o " + c.night + " = 3 ] && echo \"tonight's report\" >nightly/report.txt\nexit " + c.night + "\n",
			} {
				path := filepath.Join(dir, file)
				if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
					t.Fatal(err)
				}
				if err := os.WriteFile(path, []byte(text), 0o700); err != nil {
					t.Fatal(err)
				}
			}
			mails := filepath.Join(dir, "mails")
			cron := exec.Command(filepath.Join(dir, "clone/scripts/nightly/cron"), "me@example.org")
			cron.Dir = dir
			cron.Env = []string{"PATH=" + filepath.Join(dir, "bin") + ":" + tools, "NIGHT=" + filepath.Join(dir, "night"), "MAILS=" + mails}
			out, _ := cron.CombinedOutput()
			if got := cron.ProcessState.ExitCode(); got != c.status || len(out) > 0 {
				t.Errorf("exit %d, want %d and no output: %s", got, c.status, out)
			}
			mail, _ := os.ReadFile(mails)
			if c.subject == "" && len(mail) > 0 || !strings.Contains(string(mail), c.text) ||
				c.subject != "" && !strings.HasPrefix(string(mail), "-s "+c.subject+" me@example.org\n") {
				t.Errorf("want %q with %q:\n%s", c.subject, c.text, mail)
			}
			if strings.Contains(string(mail), "the night before") {
				t.Errorf("an old report was sent:\n%s", mail)
			}
		})
	}
}
