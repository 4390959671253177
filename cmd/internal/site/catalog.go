package site

import (
	"crypto/sha256"
	"fmt"
	"sync"

	"interleave/cmd/internal/weblink"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/txnproto"
	"interleave/workloads"
)

// catalog is what all views know about this version of the simulator.
type catalog struct {
	Version   string             `json:"version"`
	Protocols []webtext.Protocol `json:"protocols"`
	// Module is the simulator that the static site downloads.
	Module fileInfo `json:"module"`
	// NativeHost is the host and port of the server that has native workers for this page. It is "" on the static site.
	NativeHost string `json:"nativeHost"`
	// Build identifies the simulator, and is part of the key of each result that a browser stores. If it is "", the browser
	// stores none.
	Build string `json:"build"`
	// Files are the protocols that simulate serve has loaded from files. Their edits change the Build.
	Files []string `json:"files,omitempty"`
	// Code has the name of each of the Files with the hash of its code.
	Code []string `json:"code,omitempty"`
	// Links has, by view, what it opens with in place of its default, so that it shows those protocols.
	Links map[string]string `json:"links,omitempty"`
}

type fileInfo struct {
	Name  string `json:"name"`
	Bytes int    `json:"bytes"`
}

// nativeCatalog has all protocols of this executable.
func nativeCatalog(host string) *catalog {
	c := &catalog{Version: sim.Version, NativeHost: host, Build: nativeBuild()}
	for _, p := range txnproto.AllProtocols() {
		c.Protocols = append(c.Protocols, webtext.DescribeProtocol(p))
	}
	for _, f := range protofile.Loaded() {
		c.Files = append(c.Files, f.Name)
		c.Code = append(c.Code, protofile.WithHashes(f.Name))
	}
	if c.Files != nil {
		first := weblink.Format([]weblink.Field{{Name: "protocol", Value: c.Files[0]}})
		c.Links = map[string]string{
			"watch":      weblink.WithProtocols(weblink.DefaultWatch, c.Files...),
			"experiment": weblink.WithProtocols(weblink.DefaultExperiment, c.Files...),
			"cluster":    "view=cluster&scenario=commit&" + first, // The other scenarios need the method recover.
			"schedule":   "view=schedule&" + first,
		}
	}
	return c
}

var executableHash = sync.OnceValues(pool.ExecutableHash)

// nativeBuild includes what is registered, because a program may decide that when it starts, and the current code of the files.
func nativeBuild() string {
	executable, err := executableHash()
	if err != nil {
		return ""
	}
	parts := [][]byte{[]byte(executable)}
	for _, p := range txnproto.AllProtocols() {
		parts = append(parts, []byte(protofile.WithHashes(p.Name)))
	}
	for _, w := range workloads.Workloads() {
		parts = append(parts, []byte(w.Name))
	}
	return hashOf(parts)
}

func hashOf(parts [][]byte) string {
	sum := sha256.New()
	for _, part := range parts {
		sum.Write(part)
		sum.Write([]byte{0})
	}
	return fmt.Sprintf("%x", sum.Sum(nil)[:8])
}

func staticCatalog(module []byte) *catalog {
	c := &catalog{Version: sim.Version, Module: fileInfo{moduleFile, len(module)}, Build: hashOf([][]byte{module})}
	for _, p := range txnproto.AllProtocols() {
		// The WebAssembly is compiled from this module's source alone.
		if _, extension := registry.Extended(registry.Protocol, p.Name); !extension {
			c.Protocols = append(c.Protocols, webtext.DescribeProtocol(p))
		}
	}
	return c
}
