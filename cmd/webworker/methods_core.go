//go:build js && webcore && !webschedule

package main

import (
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webform"
	"interleave/cmd/internal/webwatch"
)

func methods() []webapi.Method {
	return append(webwatch.Methods(), webform.CoreMethods()...)
}
