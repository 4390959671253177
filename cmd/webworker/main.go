//go:build js

package main

import (
	"context"
	"syscall/js"

	"interleave/cmd/internal/webapi"
	"interleave/sim"
)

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
		progress := webapi.Throttle(func(fraction float64) { script.Call("onProgress", fraction) })
		script.Call("onResponse", webapi.Serve(context.Background(), methods, request, progress))
	}
}
