// Package interleave embeds the simulator's source, so that an installed simulate command
// can build its WebAssembly module without a checkout. To run simulations, see package sim.
package interleave

import (
	"embed"
	"io/fs"
)

// The patterns select Go files except tests, which would enlarge the program and relink it
// whenever one changed. Patterns cannot exclude, so they list the other endings: [^t],
// [^s]t, [^e]st and [^t]est. Each must match a file; TestSource names any file they miss.
//
//go:embed go.mod go.sum sim/spec/experiments
//go:embed cmd/live/*[^t].go
//go:embed cmd/webworker/*[^t].go
//go:embed internal/*/*[^t].go internal/*/*[^s]t.go internal/*/*[^e]st.go
//go:embed internal/*/*/*[^t].go
//go:embed nodes/*[^t].go nodes/*[^s]t.go nodes/*[^e]st.go nodes/*[^t]est.go
//go:embed nodes/*/*[^t].go nodes/*/*[^s]t.go
//go:embed reports/*[^t].go reports/*[^s]t.go reports/*[^e]st.go reports/*[^t]est.go
//go:embed reports/*/*[^t].go reports/*/*[^s]t.go reports/*/*[^e]st.go
//go:embed sim/*[^t].go sim/*[^t]est.go
//go:embed sim/*/*[^t].go sim/*/*[^s]t.go sim/*/*[^e]st.go
//go:embed txnproto/*[^t].go txnproto/*[^e]st.go
//go:embed txnproto/*/*[^t].go txnproto/*/*[^s]t.go txnproto/*/*[^e]st.go
//go:embed workloads/*[^t].go
//go:embed workloads/*/*[^t].go workloads/*/*[^s]t.go
var source embed.FS

// Source returns a module that suffices to build cmd/webworker for js/wasm.
func Source() fs.FS { return source }
