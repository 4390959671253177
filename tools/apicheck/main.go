// Command apicheck fails if an importable package is incompatible with a release,
// as judged by golang.org/x/exp/apidiff.
//
//	go -C tools run ./apicheck                # check against every release
//	go -C tools run ./apicheck -record 0.3.0  # record the API of a new release
//	go -C tools run ./apicheck -since 0.3.0   # list the names exported since a release
//
// released/api.txtar has the declarations of all releases, so the check needs no git
// history. released/VERSION.except lists the accepted incompatibilities with a release.
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	module := flag.String("module", "..", "root `directory` of the module")
	released := flag.String("released", "apicheck/released", "`directory` of the recorded releases")
	version := flag.String("record", "", "record the module's API as this `version` instead of checking it")
	since := flag.String("since", "", "list the names exported since this `version` instead of checking")
	flag.Parse()
	var err error
	switch {
	case *version != "":
		err = record(*module, *released, *version)
	case *since != "":
		err = listAdded(os.Stdout, *module, *released, *since)
	default:
		// apidiff prints a debugging note when it has two messages for one name.
		out := os.Stdout
		os.Stdout = nil
		err = check(out, *module, *released)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apicheck:", err)
		os.Exit(1)
	}
}
