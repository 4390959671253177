// Package webform describes the settings for the forms of the web UI.
package webform

import (
	"context"

	"interleave/cmd/internal/webapi"
)

// StartData is what the forms show before the simulator has loaded.
type StartData struct{}

// Start computes the StartData, when the site is built.
func Start(context.Context) (*StartData, error) { return &StartData{}, nil }

// Methods returns the methods that the forms call.
func Methods() []webapi.Method { return nil }
