package webform

import (
	"context"

	"interleave/cmd/internal/webapi"
	"interleave/workloads"
)

// Start computes the Catalog.
func Start(context.Context) (*Catalog, error) { return newCatalog(workloads.Workloads()) }

// StaticStart is Start for the static site, whose simulator does not have the workloads of other modules.
func StaticStart(context.Context) (*Catalog, error) { return newCatalog(builtInWorkloads()) }

// Methods returns the methods that the forms call.
func Methods() []webapi.Method {
	return []webapi.Method{webapi.NewMethod("settings.describe", describe), webapi.NewMethod("settings.import", importFiles)}
}
