//go:build !webcore

package webform

import (
	"context"

	"interleave/cmd/internal/webapi"
)

// Start computes the Catalog, when the site is built.
func Start(context.Context) (*Catalog, error) { return newCatalog() }

// Methods returns the methods that the forms call.
func Methods() []webapi.Method {
	return append(CoreMethods(), webapi.NewMethod("settings.import", importFiles))
}
