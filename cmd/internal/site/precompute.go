package site

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webexperiment"
	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/webwatch"
)

// A computation returns a pointer to the content of a JSON file.
type computation func(context.Context) (any, error)

func computationOf[T any](f func(context.Context) (*T, error)) computation {
	return func(ctx context.Context) (any, error) { return f(ctx) }
}

// addPrecomputed adds what the static site shows without WebAssembly: the start of each view, the default experiment,
// and the comparisons of the slider and the tour.
func addPrecomputed(ctx context.Context, files map[string][]byte) error {
	computations := map[string]computation{}
	for _, s := range sections {
		computations[s.folder+"/start.json"] = s.start
	}
	computations["watch/start.json"] = computationOf(webwatch.StaticStart)
	computations["experiment/start.json"] = computationOf(webexperiment.StaticStart)
	computations["settings/start.json"] = computationOf(webform.StaticStart)
	for _, p := range webwatch.AllPrecomputed() {
		computations[p.File] = func(ctx context.Context) (any, error) { return webwatch.Compare(ctx, p.Link) }
	}

	var running sync.WaitGroup
	var mu sync.Mutex
	var errs []error
	for name, compute := range computations { // order: they run concurrently
		running.Go(func() {
			content, err := compute.marshal(ctx)
			mu.Lock()
			defer mu.Unlock()
			files[name] = content
			if err != nil {
				errs = append(errs, fmt.Errorf("%s: %w", name, err))
			}
		})
	}
	running.Wait()
	return errors.Join(errs...)
}

func (c computation) marshal(ctx context.Context) (json.RawMessage, error) {
	data, err := c(ctx)
	if err != nil {
		return nil, err
	}
	return webapi.Marshal(data)
}
