//go:build js && webschedule

package main

import (
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
	"interleave/cmd/internal/webwatch"
)

func methods() []webapi.Method {
	return append(webschedule.Methods(), webwatch.ScheduleMethods()...)
}
