package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"interleave/internal/testutil/platform"
)

// outcomeVariable tells the stand-ins for go and simulate how to end.
const outcomeVariable = "NIGHTLY_TEST_OUTCOME"

func TestMain(m *testing.M) {
	switch platform.Program() {
	case "job":
		main()
	case "go":
		fakeBuild(os.Getenv(outcomeVariable), os.Args[4])
	case "simulate":
		fakeSimulate(os.Getenv(outcomeVariable))
	default:
		m.Run()
	}
}

func fakeBuild(outcome, output string) {
	if outcome == "syntax error" {
		fmt.Println(outcome)
		os.Exit(1)
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(output), 0o700), platform.InstallSelf(output)); err != nil {
		panic(err)
	}
}

// fakeSimulate prints its arguments, and then is killed, has the job interrupted, or exits with a code.
func fakeSimulate(outcome string) {
	fmt.Println(strings.Join(os.Args[1:], " "))
	switch outcome {
	case "killed":
		self, _ := os.FindProcess(os.Getpid())
		panic(self.Kill())
	case "interrupted":
		received := make(chan os.Signal, 1)
		signal.Notify(received, os.Interrupt)
		job, _ := os.FindProcess(os.Getppid())
		if err := platform.Interrupt(job, syscall.SIGTERM); err != nil {
			panic(err)
		}
		<-received
		os.Exit(130)
	default:
		code, _ := strconv.Atoi(outcome)
		os.Exit(code)
	}
}

func TestFlagsAndExitCodes(t *testing.T) {
	const defaults = "nightly --git --dir nightly --spec scripts/nightly/matrix.yaml --pairs 20\n"
	program := platform.StandIn(t, "job")
	t.Setenv("PATH", filepath.Dir(platform.StandIn(t, "go")))
	for _, c := range []struct {
		args, outcome  string
		code           int
		output, report string
	}{
		{"", "0", 0, defaults, ""},
		{"-dir d -matrix m -speed s -pairs 3", "1", 1, "--dir d --speed=s --spec m --pairs 3\n", ""},
		{"", "2", 2, defaults, ""},
		{"", "killed", 2, "nightly: signal: killed", "did not complete"},
		{"", "interrupted", 130, defaults, "did not complete"},
		{"", "syntax error", 2, "nightly: build: ", "syntax error"},
		{"-timeout 1ns", "0", 124, "timed out after 1ns", "did not complete"},
		{"-pairs 0", "0", 2, "pairs: 0 is not allowed", ""},
		{"-accept=", "0", 2, "want a reason", ""},
		{"-accept why", "syntax error", 2, "has no results", ""},
		{"tonight", "0", 2, "want only flags", ""},
	} {
		if c.outcome == "killed" && runtime.GOOS == "windows" {
			// A killed process has an ordinary exit code there.
			c.code, c.output = 1, defaults
		}
		job := exec.Command(program, strings.Fields(c.args)...)
		job.Dir = t.TempDir()
		job.Env = append(job.Environ(), outcomeVariable+"="+c.outcome)
		platform.Interruptible(job)
		out, _ := job.CombinedOutput()
		report, _ := os.ReadFile(filepath.Join(job.Dir, "nightly/report.txt"))
		if code := job.ProcessState.ExitCode(); code != c.code || !strings.Contains(string(out), c.output) || !strings.Contains(string(report), c.report) {
			t.Errorf("%+v: exit %d:\n%s%s", c, code, out, report)
		}
	}
}
