package spec

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestNetworkFileIsEmbedded(t *testing.T) {
	const matrix = "rtt:east=0.09/60.5;west=61/0.09"
	s := New()
	s.Files = fstest.MapFS{"wan.csv": {Data: []byte("\ufeff;East;West\r\nWest;61;0\r\nEast;0;60,5\r\n")}}
	for _, kv := range [][2]string{{"protocol", "2pl"}, {"distribution", "uniform"}, {"network", "wan.csv"}, {"leaders", "any,West+east"}} {
		if err := s.Set(kv[0], kv[1]); err != nil {
			t.Fatal(err)
		}
	}
	saved := New()
	if err := saved.Load("saved.yaml", []byte(s.YAML())); err != nil {
		t.Fatal(err)
	}
	runs, err := saved.Expand()
	if err != nil || len(runs) != 2 || runs[1].Leaders != "west+east" {
		t.Fatalf("got %v, %v, want two runs", runs, err)
	}
	stored, _ := runs[1].MarshalJSON()
	for _, text := range []string{s.YAML(), string(stored), runs[1].Command()} {
		if !strings.Contains(text, matrix) || strings.Contains(text, "wan") {
			t.Errorf("want the matrix and no file name in %s", text)
		}
	}
}

func TestProvidersTables(t *testing.T) {
	const trees = "rtt:oak=0.09/12/44;elm=12/0.09/31;fir=44/31/0.09"
	files := fstest.MapFS{
		"extra-rows.csv": {Data: []byte("Source,oak,elm,fir,yew\noak,,21,0,\nelm,22,,0,\nash,80,95,0,\nyew,,,,\n")},
		"pairs.csv":      {Data: []byte("# Round trips: oak, elm, fir\nfrom,to,rtt_ms\noak,elm,12\noak,fir,44\nelm,fir,31\n")},
		"triangle.csv":   {Data: []byte("zone,oak,elm,fir\noak,0,12,44\nelm,,0,31\nfir,,,0\n")},
		"a:b#c":          {Data: []byte("oak,elm,fir,zone\n0,12,44,oak\n12,0,31,elm\n44,31,0,fir\n")},
		"page.md":        {Data: []byte("| |a|b|\n|-|-|-|\n|a|0|5|\n|b|6|0|\n\n| |oak|elm|\n|-|-|-|\n|oak|0|7|\n|elm|8|0|\n")},
	}
	for _, c := range []struct{ network, want, note string }{
		{"extra-rows.csv", "rtt:oak=0.09/21;elm=22/0.09", "network: extra-rows.csv: dropped fir (no data), yew (no data), ash (row only)"},
		{"pairs.csv", trees, "mirrored"},
		{"triangle.csv", trees, "mirrored"},
		{"a:b#c", trees, ""},
		{"a:b#c:elm+oak", "rtt:elm=0.09/12;oak=12/0.09", ""},
		{"page.md#2", "rtt:oak=0.09/7;elm=8/0.09", ""},
		{"page.md:elm+oak", "rtt:elm=0.09/8;oak=7/0.09", "read table 2 of 2"},
	} {
		s := New()
		s.Files = files
		for _, kv := range [][2]string{{"protocol", "2pl"}, {"distribution", "uniform"}, {"network", c.network}, {"leaders", "oak+elm"}, {"client-zones", "oak"}} {
			if err := s.Set(kv[0], kv[1]); err != nil {
				t.Fatal(err)
			}
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		if notes := strings.Join(s.Notes(), "\n"); runs[0].Network != c.want || !strings.Contains(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%s: got %s with the notes %q, want %s and %q", c.network, runs[0].Network, notes, c.want, c.note)
		}
	}
}

func TestCommaBetweenSelectedZones(t *testing.T) {
	s := New()
	s.Files = fstest.MapFS{"wan.csv": {Data: []byte("from,to,rtt\noak,elm,5\n")}}
	if err := s.Set("network", "wan.csv:oak,elm"); err == nil || !strings.Contains(err.Error(), "as in wan.csv:oak+elm") {
		t.Errorf("got %v, want a suggestion of +", err)
	}
	if err := s.Set("network", "wan.csv:oak+elm,lan,wan.csv:elm+oak,5ms"); err != nil {
		t.Errorf("a sweep of networks is refused: %v", err)
	}
}

func TestZoneErrors(t *testing.T) {
	for settings, want := range map[string]string{
		"network=five-regions leaders=londn":         `leaders: the network has no zone "londn" (did you mean "london"?)`,
		"network=five-regions nodes=3 leaders=tokyo": "zone tokyo has none of the 3 nodes: want at least 4",
		"client-zones=tokyo":                         `client-zones: the network has no zone "tokyo": want one of lan`,
		"region-delay=50ms":                          "region-delay: 50ms has no effect with network lan: want a network of several zones",
		"client-zones=a:0":                           "optional integer weight from 1 to 1000",
		"client-zones=a:1.5+b":                       `client-zones: "a:1.5+b" is not allowed`,
		"client-zones=all:2":                         `client-zones: "all:2" is not allowed`,
		"client-zones=a:1+a:2":                       "zone a is repeated",
		"network=three-zones region-delay=11s":       `region-delay: "11s" is not allowed: want a round-trip time such as 50ms, from 0s to 10s`,
		"network=three-zones region-delay=1s fault=pause:n1@1s rpc-timeout=1s":                            "rpc-timeout: 1s is too short",
		"network=five-regions clients=4 client-zones=dallas+tokyo:9 fault=client-death:zone=dallas@1s+1s": "zone dallas has no clients",
		"leaders=a+A":           "zone a is repeated",
		"leaders=a+any":         "want zone names joined by +, or any",
		"network=rtt:a=0/1;b=1": "row b has the wrong length",
		"network=absent.md:a+b": "network: absent.md cannot be read",
		"network=absent.csv":    "network: absent.csv cannot be read",
		"network=five-regions fault=pause:zone=paris@1s":                     `the network has no zone "paris"`,
		"network=five-regions nodes=3 fault=crash:zone=tokyo@1s":             "zone tokyo has no node",
		"network=five-regions clients=2 fault=client-death:zone=tokyo@1s+1s": "zone tokyo has no clients",
	} {
		s := New()
		var err error
		for _, kv := range strings.Fields(settings) {
			if name, value, _ := strings.Cut(kv, "="); err == nil {
				err = s.Set(name, value)
			}
		}
		if err == nil {
			_, err = s.Expand()
		}
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", settings, err, want)
		}
	}
}
