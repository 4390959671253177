package seriesstyle

import (
	"testing"

	"interleave/reports/draw"
)

func TestProtocolsKeepTheirColourAcrossParts(t *testing.T) {
	protocolOf := map[string]string{}
	for _, protocol := range []string{"2pl", "occ"} {
		for _, part := range []string{"parallel", "two-phase", "coordinator-log"} {
			protocolOf[protocol+" "+part] = protocol
		}
	}
	styles := Assign(protocolOf)
	for name, protocol := range protocolOf {
		if got, want := draw.Protocol(styles[name]), map[string]string{"2pl": "c0", "occ": "c2"}[protocol]; got != want {
			t.Errorf("%s has colour %s, want %s", name, got, want)
		}
	}
	marker := func(name string) int { return styles[name] % draw.Markers }
	if marker("2pl parallel") != marker("occ parallel") || marker("2pl parallel") == marker("2pl two-phase") {
		t.Errorf("want one marker for each part: %v", styles)
	}
}

func TestSystemsDifferInColour(t *testing.T) {
	protocolOf := map[string]string{}
	for _, p := range []string{"spanner", "percolator", "cockroach", "foundationdb", "etcd", "calvin", "2pl", "occ"} {
		protocolOf[p] = p
	}
	owner := map[string]string{}
	for name, style := range Assign(protocolOf) {
		colour := draw.Protocol(style)
		if other, taken := owner[colour]; taken {
			t.Errorf("%s and %s have colour %s", name, other, colour)
		}
		owner[colour] = name
	}
}

func TestPointsDifferInMarker(t *testing.T) {
	protocols := map[string]string{}
	for _, name := range []string{"2pl", "2pl-nowait", "2pl-waitdie", "2pl-woundwait", "occ", "silo", "tictoc"} {
		protocols[name] = name
	}
	markers, usual := map[int]bool{}, Assign(protocols)
	for name, style := range WithDistinctMarkers(Assign(protocols)) {
		if markers[style%draw.Markers] = true; draw.Protocol(style) != draw.Protocol(usual[name]) {
			t.Errorf("%s has changed its colour", name)
		}
	}
	if len(markers) != len(protocols) {
		t.Errorf("%d protocols have %d markers", len(protocols), len(markers))
	}
}
