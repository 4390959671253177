//go:build js && !webcore

package main

import (
	"slices"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webcluster"
	"interleave/cmd/internal/webexperiment"
	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/weblabs"
	"interleave/cmd/internal/webschedule"
	"interleave/cmd/internal/webwatch"
)

func methods() []webapi.Method {
	return slices.Concat(webwatch.Methods(), webwatch.ScheduleMethods(), webschedule.Methods(), weblabs.Methods(), webform.Methods(), webexperiment.Methods(), webcluster.Methods())
}
