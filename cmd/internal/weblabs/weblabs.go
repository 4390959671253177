// Package weblabs implements the web UI's Labs view.
//
// Start has the questions and the inputs of all labs, and nothing of their results or explanations. The method
// labs.run simulates one lab and returns those.
package weblabs

import (
	"context"

	"interleave/cmd/internal/webapi"
	"interleave/course/labs"
	"interleave/course/labs/labreport"
)

// Methods returns the methods that the view calls.
func Methods() []webapi.Method { return []webapi.Method{webapi.NewMethod("labs.run", run)} }

// RunParams selects a built-in lab.
type RunParams struct {
	Lab string `json:"lab"`
}

// Result is a lab that has run.
type Result struct {
	labreport.Report
	Cases []Case `json:"cases"`
}

func run(ctx context.Context, params RunParams, progress webapi.Progress) (*Result, error) {
	l, err := labs.Open(params.Lab)
	if err != nil {
		return nil, err
	}
	outcomes, err := l.PlayWithProgress(ctx, progress)
	if err != nil {
		return nil, err
	}
	traces, err := l.Traces(outcomes)
	if err != nil {
		return nil, err
	}
	result := &Result{Report: *l.Report(outcomes), Cases: describeCases(traces)}
	for i := range result.Cases {
		result.Cases[i].Link, result.Cases[i].LinkText = linkTo(&traces[i])
	}
	return result, nil
}
