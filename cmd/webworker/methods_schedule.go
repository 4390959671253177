//go:build js && webschedule

package main

import (
	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webschedule"
)

func methods() []webapi.Method {
	return webschedule.Methods()
}
