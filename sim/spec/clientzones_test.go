package spec

import (
	"strings"
	"testing"
)

func TestNumberAfterAColonInClientZones(t *testing.T) {
	const (
		tokyo = "network: three-zones\n"
		dc    = "network: 'rtt:dc=1/2/3/4;dc-2=2/1/2/3;east=3/2/1/2;rack-2024=4/3/2/1'\n"
		both  = "network: 'rtt:dc=1/2/3/4;dc-2=2/1/2/3;east=3/2/1/2;east-1=4/3/2/1'\n"
	)
	for _, c := range []struct{ spec, zones, want, note string }{
		// These are the readings of 0.4.0, which had no weights.
		{tokyo + "version: 0.4.0\n", "tokyo:1", "tokyo-1", ""},
		{tokyo, "Tokyo: 1 + tokyo:3", "tokyo-1+tokyo-3", ""},
		{dc, "rack:2024", "rack-2024", ""},
		{dc, "dc:2", "dc-2", "read as the names dc-2; for weights, write dc:4"},
		{dc + "version: 0.4.0\n", "dc:2+east", "dc-2+east", "for weights, write dc:2+east:1"},
		{dc, "dc+dc:2", "dc+dc-2", ""},
		{both, "dc:2+east:1", "dc-2+east-1", "for weights, write dc:4+east:2"},
		// These are the readings of 0.5.0.
		{tokyo, "tokyo-1:3+tokyo-2", "tokyo-1:3+tokyo-2:1", ""},
		{dc, "dc:3+dc-2", "dc:3+dc-2:1", ""},
		{dc, "dc:2+east:1", "dc:2+east:1", "the number after dc is read as a weight; for the zone, write dc-2"},
		{both, "dc:4+east:2", "dc:4+east:2", ""},
		{both + "version: 0.5.0\n", "dc:2+east:1", "dc:4+east:2", ""},
		// Neither release accepted these.
		{tokyo, "tokyo:1+tokyo:2:3", "tokyo-1:1+tokyo-2:3", ""},
		{tokyo + "version: 0.5.0\n", "tokyo:1", "tokyo-1", ""},
	} {
		text := "protocol: 2pl\ndistribution: uniform\n" + c.spec + "client-zones: '" + c.zones + "'"
		for range 2 { // The printed spec has the same meaning.
			s := New()
			if err := s.Load("s.yaml", []byte(text)); err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			runs, err := s.Expand()
			if err != nil {
				t.Fatalf("%s: %v", text, err)
			}
			notes := strings.Join(s.Notes(), "\n")
			if runs[0].ClientZones != c.want || !strings.Contains(notes, c.note) || c.note == "" && strings.Contains(notes, "is read as") {
				t.Errorf("%s%s: read as %s with the notes %q, want %s and %q", c.spec, c.zones, runs[0].ClientZones, notes, c.want, c.note)
			}
			text = s.YAML()
		}
	}
}

func TestClientZonesAreResolvedForEachNetwork(t *testing.T) {
	s := New()
	text := "protocol: 2pl\ndistribution: uniform\nclient-zones: 'a:2'\nnetwork: ['rtt:a=1/2;b=2/1', 'rtt:a-1=1/2;a-2=2/1']"
	if err := s.Load("s.yaml", []byte(text)); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil || runs[0].ClientZones != "a:2" || runs[1].ClientZones != "a-2" {
		t.Errorf("runs %v, error %v: want a:2 and a-2", runs, err)
	}
}
