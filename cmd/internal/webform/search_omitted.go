//go:build webcore

package webform

import (
	"interleave/cmd/internal/weblink"
	"interleave/cmd/live"
	"interleave/internal/base/webcore"
)

func searchAction(live.Link, weblink.Experiment) (string, error) { return "", webcore.Exit() }
