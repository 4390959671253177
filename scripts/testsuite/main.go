// Command testsuite runs the tests of one suite, and prints the output of `go test -json`:
//
//	go run ./scripts/testsuite slow|long|race [-list] | go run ./scripts/testcount
//
// The suites are what the checks add to `go test ./...`; see suites.go. Each package gets its own go command, with a
// pattern that names only its own tests. The pattern is part of the key of Go's test cache, so a new test in one package
// leaves the cached results of the others valid. With -list, the command prints the tests and runs nothing.
//
// Exit status: 0 all passed, 1 something failed, 2 the tests could not be listed.
package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
)

func main() {
	args := os.Args[1:]
	list := len(args) == 2 && args[1] == "-list"
	if len(args) != 1 && !list {
		fail(errors.New("usage: testsuite SUITE [-list]"))
	}
	s, err := suiteNamed(args[0])
	if err != nil {
		fail(err)
	}
	dirs, err := packageDirs()
	if err != nil {
		fail(err)
	}
	selections, err := s.selectFrom(os.DirFS("."), dirs)
	if err != nil {
		fail(err)
	}
	if list {
		for _, selected := range selections {
			for _, test := range selected.tests {
				fmt.Println(selected.dir, test)
			}
		}
		return
	}
	// One more package than there are CPUs, because many tests wait for browsers, servers or timers.
	if !s.run(selections, runtime.GOMAXPROCS(0)+1, os.Stdout) {
		os.Exit(1)
	}
}

func fail(err error) {
	fmt.Fprintln(os.Stderr, "testsuite:", err)
	os.Exit(2)
}

// packageDirs returns the directories of the module's packages, relative to its root.
func packageDirs() ([]string, error) {
	list := exec.Command("go", "list", "-e", "-find", "-tags", allTags, "./...")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	dirs := strings.Fields(string(out))
	if !slices.Contains(dirs, "interleave") {
		return nil, errors.New("run this command in the root of the repository")
	}
	for i, path := range dirs {
		dirs[i] = "." + strings.TrimPrefix(path, "interleave")
	}
	return dirs, nil
}
