package cli

import (
	"cmp"
	"fmt"
	"runtime/debug"
	"sync"

	"github.com/spf13/cobra"

	"interleave/internal/base/protofile"
	"interleave/sim"
	"interleave/sim/pool"
)

// versionCommand implements simulate version.
type versionCommand struct{ env *environment }

func newVersionCommand(env *environment) *cobra.Command {
	cmd := &versionCommand{env: env}
	return &cobra.Command{
		Use: "version", Args: noArgs,
		Short: "Print the version",
		RunE:  cmd.run,
	}
}

func (cmd *versionCommand) run(*cobra.Command, []string) error {
	_, err := fmt.Fprintln(cmd.env.out, "simulate "+version())
	return err
}

// version returns the release, the commit if the build recorded it, and the Go version.
func version() string {
	info, _ := debug.ReadBuildInfo()
	return describeBuild(info)
}

func describeBuild(info *debug.BuildInfo) string {
	v := sim.Version
	if info == nil {
		return v
	}
	// The commit of another module does not identify the source of Interleave; see store.SameSource.
	prefix := ", commit "
	if isCustom(info) {
		v, prefix = v+", in "+cmp.Or(info.Main.Path, info.Path), " at commit "
	}
	if c := commitOf(info); c != "" {
		v += prefix + c
	}
	return v + ", " + info.GoVersion
}

// commit returns the commit that this program was built from, or "" if the build did not record it,
// as with go run.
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

// buildID identifies this executable, and is stored with each run under --out. It includes a hash of
// the executable, because the source may have changed since the commit, and go run records no commit.
// It has those of the protocols in files too, so that an edit is never answered from stored runs.
var buildID = sync.OnceValues(func() (string, error) {
	hash, err := pool.ExecutableHash()
	if err != nil {
		return "", err
	}
	id := version() + ", program " + hash
	for _, f := range protofile.Loaded() {
		id += ", " + protofile.WithHashes(f.Name)
	}
	return id, nil
})
