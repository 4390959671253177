package nativeworker

import (
	"context"
	"encoding/json"
	"io"

	"interleave/cmd/internal/webapi"
	"interleave/internal/base/process"
	"interleave/internal/base/userbug"
)

// Work is the body of a worker process. It confines the process, and then answers the requests in in, one at a time.
// It returns as soon as in ends, even during a call, or a user's code fails. The process must then exit. Any other
// panic ends it.
func Work(ctx context.Context, methods []webapi.Method, in io.Reader, out io.Writer) error {
	if err := process.Confine(); err != nil {
		return err
	}
	return WorkUnconfined(ctx, methods, in, out)
}

// WorkUnconfined is Work for methods that must start programs. No request of theirs may name a file or a program.
func WorkUnconfined(ctx context.Context, methods []webapi.Method, in io.Reader, out io.Writer) error {
	encoder := json.NewEncoder(out)
	send := func(m message) { _ = encoder.Encode(m) } // If the server has gone, in ends too.
	requests, ended := make(chan string), make(chan error, 2)
	go func() {
		defer reportUserBug(ended)
		send(message{Kind: ready})
		for request := range requests {
			report := webapi.Throttle(func(fraction float64) { send(message{Kind: progress, Fraction: fraction}) })
			send(message{Kind: response, JSON: webapi.Serve(ctx, methods, request, report)})
		}
	}()
	go func() {
		defer close(requests)
		ended <- readRequests(in, requests)
	}()
	return <-ended
}

// reportUserBug, if deferred, turns a panic into an error if a user's code has caused it.
func reportUserBug(to chan<- error) {
	v := recover()
	if v == nil {
		return
	}
	bug := userbug.Of(v)
	if bug == nil {
		panic(v)
	}
	to <- bug
}

func readRequests(in io.Reader, requests chan<- string) error {
	for decoder := json.NewDecoder(in); decoder.More(); {
		var request string
		if err := decoder.Decode(&request); err != nil {
			return err
		}
		requests <- request
	}
	return nil
}
