//go:build !js

package main

import (
	"fmt"
	"os"
)

func main() {
	fmt.Fprintln(os.Stderr, "webworker: runs only in a browser; use simulate serve")
	os.Exit(2)
}
