// Package webschedule implements the web UI's Schedule view.
package webschedule

import (
	"context"

	"interleave/cmd/internal/webapi"
)

// StartData is what the view shows before the simulator has loaded.
type StartData struct{}

// Start computes the StartData, when the site is built.
func Start(context.Context) (*StartData, error) { return &StartData{}, nil }

// Methods returns the methods that the view calls.
func Methods() []webapi.Method { return nil }
