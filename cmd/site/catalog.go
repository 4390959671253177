package site

import (
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/registry"
	"interleave/internal/base/webcore"
	"interleave/sim"
	"interleave/txnproto"
)

// catalog is what all views know about this version of the simulator.
type catalog struct {
	Version        string               `json:"version"`
	Protocols      []webtext.Protocol   `json:"protocols"`
	Builds         map[string]buildFile `json:"builds"`
	NeedsFullBuild int                  `json:"needsFullBuild"` // an exit code; see package webcore
	// NativeHost is the host and port of the server that has native workers for this page. It is "" on the static site.
	NativeHost string `json:"nativeHost"`
}

type buildFile struct {
	Name  string `json:"name"`
	Bytes int    `json:"bytes"`
}

// nativeCatalog has all protocols of this executable.
func nativeCatalog(host string) *catalog {
	c := &catalog{Version: sim.Version, NativeHost: host}
	for _, p := range txnproto.AllProtocols() {
		c.Protocols = append(c.Protocols, webtext.DescribeProtocol(p))
	}
	return c
}

func staticCatalog(files map[string][]byte) *catalog {
	c := &catalog{Version: sim.Version, Builds: map[string]buildFile{}, NeedsFullBuild: webcore.ExitCode}
	for _, b := range builds {
		c.Builds[b.name] = buildFile{b.file, len(files[b.file])}
	}
	for _, p := range txnproto.AllProtocols() {
		// The WebAssembly modules are compiled from this module's source alone.
		if _, extension := registry.Extended(registry.Protocol, p.Name); !extension {
			c.Protocols = append(c.Protocols, webtext.DescribeProtocol(p))
		}
	}
	return c
}
