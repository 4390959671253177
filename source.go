package interleave

import "io/fs"

//go:generate go run ./scripts/embedsource

// Source returns the manual, and the part of this module that is needed to build cmd/webworker for js/wasm. With it,
// an installed simulate command can build the web UI without a checkout.
func Source() fs.FS { return source }
