package interleave

import (
	"embed"
	"io/fs"
)

// Patterns cannot exclude files, so tests are included. TestSource reports a missing directory.
//
//go:embed go.mod go.sum sim/spec/experiments cmd/live/*.go cmd/webworker/*.go
//go:embed internal/*/*/*.go internal/base/input/*/*.go cmd/internal/*/*.go
//go:embed nodes/*.go nodes/*/*.go nodes/internal/*/*.go reports/*.go reports/*/*.go sim/*.go sim/*/*.go
//go:embed reports/page/*.html reports/page/page.css reports/page/page.js
//go:embed txnproto/snapshot/internal/*/*.go
//go:embed txnproto/locking/internal/*/*.go
//go:embed txnproto/deterministic/*/*.go txnproto/deterministic/internal/*/*.go
//go:embed txnproto/*.go txnproto/*/*.go txnproto/commit/*/*.go txnproto/systems/*/*.go workloads/*.go workloads/*/*.go
var source embed.FS

// Source returns the part of this module that is needed to build cmd/webworker for js/wasm. With it,
// an installed simulate command can build the web UI without a checkout.
func Source() fs.FS { return source }
