package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
)

// run reports whether all tests have passed.
func (s suite) run(selections []selection, parallel int, w io.Writer) bool {
	s.compile(selections)
	shared, alone := s.setApart(selections)
	passed := s.runEach(shared, parallel, w)
	return s.runEach(alone, 1, w) && passed
}

func (s suite) setApart(selections []selection) (shared, alone []selection) {
	for _, selected := range selections {
		if selected.dir == s.alone {
			alone = append(alone, selected)
		} else {
			shared = append(shared, selected)
		}
	}
	return shared, alone
}

// runEach tests the given number of packages at a time, and reports whether all have passed. It writes the output of a
// package in one piece.
func (s suite) runEach(selections []selection, parallel int, w io.Writer) bool {
	var (
		running sync.WaitGroup
		slots   = make(chan struct{}, parallel)
		mutex   sync.Mutex // guards w and passed
		passed  = true
	)
	for _, selected := range selections {
		slots <- struct{}{}
		running.Go(func() {
			defer func() { <-slots }()
			var out bytes.Buffer
			test := exec.Command("go", s.arguments(selected)...)
			test.Stdout, test.Stderr = &out, &out
			err := test.Run()
			if err != nil && test.ProcessState == nil {
				fmt.Fprintln(&out, "testsuite:", err)
			}
			mutex.Lock()
			defer mutex.Unlock()
			_, errWrite := out.WriteTo(w)
			passed = passed && err == nil && errWrite == nil
		})
	}
	running.Wait()
	return passed
}

func (s suite) arguments(selected selection) []string {
	pattern := "^(" + strings.Join(selected.tests, "|") + ")$"
	return []string{"test", "-json", s.buildFlag, "-timeout", s.timeout, "-run", pattern, selected.dir}
}

// compile fills the build cache. Otherwise, concurrent go commands would each compile the packages that they share.
func (s suite) compile(selections []selection) {
	args := []string{"list", "-e", "-export", s.buildFlag}
	for _, selected := range selections {
		args = append(args, selected.dir)
	}
	list := exec.Command("go", args...)
	list.Stderr = os.Stderr
	_ = list.Run() // go test reports the errors, with the package that they affect
}
