package label

import (
	"testing"

	"interleave/reports/analysis/dimension"
)

func TestLabelsOfFigures(t *testing.T) {
	for _, c := range [][2]string{
		{Series("to"), "TO"},
		{Series("2pl victim=oldest"), "2PL victim=oldest"},
		{Series("calvin"), "Calvin"},
		{Series("mine"), "mine"},
		{Value(dimension.Value{Setting: "mix", Text: "a"}), "YCSB-A"},
		{Panel(dimension.Point{{Setting: "workload", Text: "tpcc"}}), "TPC-C"},
		{Panel(dimension.Point{{Setting: "ops", Text: "2"}}), "Operations per transaction = 2"},
	} {
		if c[0] != c[1] {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}
