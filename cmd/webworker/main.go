//go:build js

package main

import (
	"context"
	"fmt"
	"syscall/js"
	"time"

	"interleave/cmd/live"
	"interleave/sim"
)

// newsEvery is how often the page hears of progress.
const newsEvery = 50 * time.Millisecond

func main() {
	sim.TuneProcess()
	page := &live.Page{}
	told := js.Global().Get("told")
	questions := make(chan string)
	js.Global().Set("ask", js.FuncOf(func(_ js.Value, args []js.Value) any {
		question := args[0].String()
		go func() { questions <- question }()
		return nil
	}))
	told.Invoke("{}", true) // ready
	for question := range questions {
		last := time.Now()
		progress := func(done, total float64) {
			if time.Since(last) >= newsEvery {
				last = time.Now()
				told.Invoke(fmt.Sprintf(`{"done":%g,"total":%g}`, done, total), false)
			}
		}
		answer, ok := answerExperiment(context.Background(), question, progress)
		if !ok {
			answer = page.Answer(context.Background(), question, progress)
		}
		told.Invoke(answer, true)
	}
}
