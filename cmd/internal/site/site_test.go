package site

import (
	"flag"
	"os"
	"reflect"
	"testing"

	"interleave/cmd/internal/webtypes"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the TypeScript declarations")

func TestTypeDeclarations(t *testing.T) {
	declarations := map[string]string{"lib": webtypes.Declarations(reflect.TypeFor[catalog](), nil)}
	declarations["protocol/sandbox"] = webtypes.Declarations(reflect.TypeFor[pythonManifest](), nil)
	for _, s := range sections {
		declarations[s.folder] = webtypes.Declarations(s.startType, s.methods())
	}
	for folder, want := range declarations {
		path := "static/" + folder + "/api.d.ts"
		if got, _ := os.ReadFile(path); string(got) == want {
			continue
		}
		if !*rewrite {
			t.Errorf("%s differs from the Go types: run go generate ./cmd/internal/site", path)
		} else if err := os.WriteFile(path, []byte(want), 0o666); err != nil {
			t.Fatal(err)
		}
	}
}
