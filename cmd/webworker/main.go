//go:build js

package main

import (
	"context"
	"syscall/js"
	"time"

	"interleave/cmd/internal/webapi"
	"interleave/sim"
)

// progressInterval is the shortest time between two reports of progress.
const progressInterval = 50 * time.Millisecond

func main() {
	sim.TuneProcess()
	script, methods := js.Global(), methods()
	requests := make(chan string)
	script.Set("serve", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := args[0].String()
		go func() { requests <- request }()
		return nil
	}))
	script.Call("onReady")
	for request := range requests {
		last := time.Now()
		progress := func(fraction float64) {
			if time.Since(last) >= progressInterval {
				last = time.Now()
				script.Call("onProgress", fraction)
			}
		}
		script.Call("onResponse", webapi.Serve(context.Background(), methods, request, progress))
	}
}
