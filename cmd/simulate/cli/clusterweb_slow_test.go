//go:build slow

package cli

import (
	"encoding/json"
	"testing"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webcluster"
	"interleave/cmd/internal/weblink"
	"interleave/internal/base/shell"
	"interleave/sim"
)

// The command that the Cluster view shows repeats its run, and so does its link.
func TestClusterViewAgreesWithCommand(t *testing.T) {
	digestOf := func(link string) string {
		fields, _ := weblink.Parse(link)
		return weblink.Value(fields, "digest")
	}
	for _, params := range []string{
		`{"link": "view=cluster"}`,
		`{"link": "view=cluster&scenario=commit&protocol=occ&commit=parallel"}`,
		`{"link": "view=cluster&scenario=unreplicated&machines=5"}`,
		`{"link": "view=cluster&scenario=minority", "edit": {"action": "add", "kind": "pause", "node": 2, "at": 4321987000}}`,
	} {
		answer := webapi.Serve(t.Context(), webcluster.Methods(), `{"method": "cluster.show", "params": `+params+`}`, func(float64) {})
		var response struct{ Result webcluster.View }
		if err := json.Unmarshal([]byte(answer), &response); err != nil || digestOf(response.Result.Link) == "" {
			t.Fatalf("%s: %v: %.200s", params, err, answer)
		}
		view := response.Result
		for _, args := range [][]string{shell.Split(view.Command)[1:], {"run", "--link", view.Link}} {
			out, errs, _ := command(sim.Run, "", append(args, "--print-link")...)
			if digestOf(out) != digestOf(view.Link) {
				t.Errorf("%q prints %s%s, want the digest of %s", args, out, errs, view.Link)
			}
		}
	}
}
