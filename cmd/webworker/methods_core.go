//go:build js && webcore && !webschedule

package main

import (
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webwatch"
)

func methods() []webapi.Method {
	return webwatch.Methods()
}
