//go:build js

package main

import (
	"context"
	"slices"
	"syscall/js"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webcluster"
	"interleave/cmd/internal/webexperiment"
	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblabs"
	"interleave/cmd/internal/webschedule"
	"interleave/cmd/internal/webwatch"
	"interleave/sim"
)

func main() {
	sim.TuneProcess()
	script := js.Global()
	methods := slices.Concat(
		webwatch.Methods(), webcluster.Methods(), webexperiment.Methods(),
		webschedule.Methods(), weblabs.Methods(), webform.Methods(),
	)
	requests := make(chan string)
	script.Set("serve", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := args[0].String()
		go func() { requests <- request }()
		return nil
	}))
	script.Call("onReady")
	for request := range requests {
		progress := webapi.Throttle(func(fraction float64) { script.Call("onProgress", fraction) })
		script.Call("onResponse", webapi.Serve(context.Background(), methods, request, progress))
	}
}
