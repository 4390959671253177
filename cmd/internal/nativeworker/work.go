package nativeworker

import (
	"context"
	"encoding/json"
	"io"

	"interleave/cmd/internal/webapi"
	"interleave/internal/base/process"
	"interleave/internal/experiment/pool"
)

// Work is the body of a worker process. It confines the process, and then answers the requests in in, one at a time.
// It returns as soon as in ends, even during a call, and the process must then exit. A panic ends the process.
func Work(ctx context.Context, methods []webapi.Method, in io.Reader, out io.Writer) error {
	if err := process.Confine(); err != nil {
		return err
	}
	encoder := pool.NewEncoder(out)
	send := func(m message) { _ = encoder.Encode(m) } // If the server has gone, in ends too.
	requests := make(chan string)
	defer close(requests)
	go func() {
		send(message{Kind: ready})
		for request := range requests {
			report := webapi.Throttle(func(fraction float64) { send(message{Kind: progress, Fraction: fraction}) })
			send(message{Kind: response, JSON: webapi.Serve(ctx, methods, request, report)})
		}
	}()
	for decoder := json.NewDecoder(in); decoder.More(); {
		var request string
		if err := decoder.Decode(&request); err != nil {
			return err
		}
		requests <- request
	}
	return nil
}
