package interleave

import (
	"embed"
	"io/fs"
)

// source has the manual, the Go files of the simulator, and the data that its packages embed. A pattern cannot exclude
// files, so the tests come along. TestSource reports a file that is missing.
//
//go:embed docs/README.md docs/*/*.* ARCHITECTURE.md CHANGELOG.md CONTRIBUTING.md CITATION.cff
//go:embed go.mod go.sum
//go:embed cmd/internal/*/*.go cmd/live/*.go cmd/webworker/*.go
//go:embed internal/analysis/*/*.go internal/base/*/*.go internal/base/input/*/*.go internal/check/*/*.go
//go:embed internal/course/*.go internal/course/*/*.go internal/course/*/*/*.go internal/course/labs/*/*.sql internal/course/labs/*/lab.yaml
//go:embed internal/engine/*/*.go internal/experiment/*/*.go internal/render/*/*.go internal/sql/*/*.go
//go:embed internal/render/frame/frame.*
//go:embed nodes/*.go nodes/*/*.go nodes/internal/*/*.go
//go:embed reports/*.go reports/*/*.go reports/page/*.html
//go:embed sim/*.go sim/*/*.go sim/spec/experiments/*.yaml
//go:embed txnproto/*.go txnproto/*/*.go txnproto/*/*/*.go txnproto/*/internal/*/*.go
//go:embed workloads/*.go workloads/*/*.go
var source embed.FS

// Source returns the manual, and the part of this module that is needed to build cmd/webworker for js/wasm. With it,
// an installed simulate command can build the web UI without a checkout.
func Source() fs.FS { return source }
