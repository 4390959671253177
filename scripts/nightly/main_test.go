package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const asCommand = "NIGHTLY_TEST_AS_COMMAND"

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		main()
		return
	}
	os.Exit(m.Run())
}

// A stand-in for go "builds" a script that prints its arguments.
func TestFlagsAndExitCodes(t *testing.T) {
	const defaults = "nightly --git --dir nightly --spec scripts/nightly/matrix.yaml --pairs 20\n"
	for _, c := range []struct {
		args, build, simulate string // the last two end the scripts
		code                  int
		output, report        string
	}{
		{"", "", "", 0, defaults, ""},
		{"-dir d -matrix m -speed s -pairs 3", "", "exit 1", 1, "--dir d --speed=s --spec m --pairs 3\n", ""},
		{"", "", "exit 2", 2, defaults, ""},
		{"", "", "kill -KILL $$", 2, "nightly: signal: killed", "did not complete"},
		{"", "", "trap 'exit 130' INT; kill -TERM $PPID; while :; do sleep 0.01; done", 130, defaults, "did not complete"},
		{"", "echo syntax error; exit 1", "", 2, "nightly: build: ", "syntax error"},
		{"-pairs 0", "", "", 2, "pairs: 0 is not allowed", ""},
		{"-accept=", "", "", 2, "want a reason", ""},
		{"-accept why", "exit 1", "", 2, "has no results", ""},
		{"tonight", "", "", 2, "want only flags", ""},
	} {
		dir := t.TempDir()
		self, err := os.Executable()
		if err := errors.Join(err,
			os.WriteFile(filepath.Join(dir, "go"), []byte("#!/bin/sh\nmkdir -p \"${4%/*}\" && cp built \"$4\"\n"+c.build+"\n"), 0o700),
			os.WriteFile(filepath.Join(dir, "built"), []byte("#!/bin/sh\necho \"$@\"\n"+c.simulate+"\n"), 0o700),
		); err != nil {
			t.Fatal(err)
		}
		job := exec.Command(self, strings.Fields(c.args)...)
		job.Dir, job.Env = dir, []string{asCommand + "=1", "PATH=" + dir + ":" + os.Getenv("PATH")}
		out, _ := job.CombinedOutput()
		report, _ := os.ReadFile(filepath.Join(dir, "nightly/report.txt"))
		if code := job.ProcessState.ExitCode(); code != c.code || !strings.Contains(string(out), c.output) || !strings.Contains(string(report), c.report) {
			t.Errorf("%+v: exit %d:\n%s%s", c, code, out, report)
		}
	}
}
