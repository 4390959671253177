package cli

import (
	"cmp"
	"fmt"
	"runtime/debug"

	"github.com/spf13/cobra"

	"interleave/sim"
	"interleave/sim/spec"
)

func (a *app) schemaCommand() *cobra.Command {
	return &cobra.Command{
		Use: "schema", Args: noArgs,
		Short: "Print the JSON Schema of a spec file",
		RunE: func(*cobra.Command, []string) error {
			_, err := a.out.Write(spec.Schema())
			return err
		},
	}
}

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use: "version", Args: noArgs,
		Short: "Print the version",
		RunE: func(*cobra.Command, []string) error {
			_, err := fmt.Fprintln(a.out, "simulate "+version())
			return err
		},
	}
}

// version says which release this is, of which commit if the build knows it, and by
// which compiler.
func version() string {
	info, _ := debug.ReadBuildInfo()
	return describeBuild(info)
}

func describeBuild(info *debug.BuildInfo) string {
	v := sim.Version
	if info == nil {
		return v
	}
	// The commit of another module does not identify the source of Interleave; see sameSource.
	prefix := ", commit "
	if isCustom(info) {
		v, prefix = v+", in "+cmp.Or(info.Main.Path, info.Path), " at commit "
	}
	if c := commitOf(info); c != "" {
		v += prefix + c
	}
	return v + ", " + info.GoVersion
}

// commit is that which this program was built from, "" where the build does not know it: go
// run records none.
func commit() string {
	info, _ := debug.ReadBuildInfo()
	return commitOf(info)
}

func commitOf(info *debug.BuildInfo) string {
	if info == nil {
		return ""
	}
	c := ""
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			c = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			c += ", modified"
		}
	}
	return c
}
