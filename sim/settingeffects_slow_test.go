//go:build slow

package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/base/registry"
	"interleave/txnproto"
)

func TestNoProtocolIgnoresASettingSilently(t *testing.T) {
	var protocols []string
	for _, p := range txnproto.AllProtocols() {
		if _, external := registry.Extended(registry.Protocol, p.Name); !external && !strings.HasPrefix(p.Name, "broken-") {
			protocols = append(protocols, p.Name)
		}
	}
	checkSettingEffects(t, protocols)
}
