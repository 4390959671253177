package cli

import (
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/cmd/internal/nativeworker"
	"interleave/internal/base/input"
	"interleave/internal/base/names"
	"interleave/internal/base/protofile"
	"interleave/sim/pool"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/external"
)

// Only loadProtocols and the workers of grading execute a file that is new to the process, and their callers pass only what
// the user has typed. They run before any spec, link or stored request is applied.

// protocolFileHelp is the help of the flags that only load a file.
const protocolFileHelp = "load the protocol in this `file`, which runs with your rights"

// protocolFileVar defines the flag that supplies the code of a protocol that a spec, a link or a result names.
func protocolFileVar(c *cobra.Command) {
	c.Flags().StringArray(protofile.Flag, nil, protocolFileHelp+", for a spec, a link or results that name it")
}

// inheritedVar defines the flag through which a copy of this program gets the protocols of its parent.
func inheritedVar(c *cobra.Command) {
	c.Flags().StringArray(protofile.InheritedFlag, nil, "")
	_ = c.Flags().MarkHidden(protofile.InheritedFlag) // It exists.
}

// isProtocolFile reports whether a value of --protocol is the path of a file.
func isProtocolFile(value string) bool {
	return protofile.IsPath(value) && !isRegistered(value) // A module may have registered any name.
}

func isRegistered(name string) bool {
	_, registered := txnproto.ProtocolNamed(name)
	return registered
}

// protocolsGiven returns the items of all lists after --protocol.
func protocolsGiven(c *cobra.Command) (items []string) {
	f := c.Flags().Lookup("protocol")
	if f == nil || !f.Changed {
		return nil
	}
	lists := []string{f.Value.String()}
	switch v := f.Value.(type) {
	case *fieldFlag:
		lists = v.flags.valuesOf(f.Name)
	case pflag.SliceValue:
		lists = v.GetSlice()
	}
	for item := range strings.SplitSeq(strings.Join(lists, ","), ",") {
		items = append(items, input.Unquote(strings.TrimSpace(item)))
	}
	return items
}

// loadProtocolFiles registers the protocols in the files that the flags of c name.
func loadProtocolFiles(env *environment, c *cobra.Command) error {
	if f := c.Flags().Lookup(protofile.InheritedFlag); f != nil {
		output, isWorker := os.Stderr, c.Name() == pool.WorkerCommand
		if tests := c.Flags().Lookup(nativeworker.TestsFlag); tests != nil && tests.Changed {
			output = nil // The suite makes many thousands of calls.
		}
		// A node of a real cluster does not poll, which would take CPU time from what is measured.
		return external.Inherit(f.Value.(pflag.SliceValue).GetSlice(), output, isWorker)
	}
	paths := slices.DeleteFunc(protocolsGiven(c), func(item string) bool { return !isProtocolFile(item) })
	if f := c.Flags().Lookup(protofile.Flag); f != nil {
		paths = append(paths, f.Value.(pflag.SliceValue).GetSlice()...)
	}
	if err := loadProtocols(env, paths, os.Stderr); err != nil {
		return err
	}
	for _, item := range protocolsGiven(c) {
		if err := checkNotAFile(item); err != nil {
			return err
		}
	}
	return nil
}

// checkNotAFile returns an error for a name that no protocol has, but a file does.
func checkNotAFile(name string) error {
	if _, err := spec.ProtocolNamed(name); err == nil || name == "all" || names.MeansCommitBitRules(name) {
		return nil
	}
	if file := fileNamed(name); file != "" {
		return badf("protocol: %q is unknown, and a file needs its path: did you mean %s?", name, file)
	}
	return nil
}

// fileNamed returns the path of the protocol in the working directory that a name may stand for, or "".
func fileNamed(name string) string {
	for _, extension := range []string{".py", ".java", ".cpp"} {
		if _, err := os.Stat(name + extension); err == nil {
			return "./" + name + strings.TrimSuffix(extension, ".cpp")
		}
	}
	return ""
}

// noteUnusedFiles reports the files that are loaded, but that no run selects.
func noteUnusedFiles(env *environment, runs []spec.Run) {
	for _, f := range protofile.Loaded() {
		if !slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Protocol == f.Name }) {
			env.note(fmt.Sprintf("no run has the protocol %s of %s: --%s only loads a file, and --protocol also selects it", f.Name, f.Path, protofile.Flag))
		}
	}
}

// loadProtocols executes the files. What they print goes to output, which may be nil.
func loadProtocols(env *environment, paths []string, output *os.File) error {
	notes, err := external.Load(paths, output)
	for _, text := range notes {
		env.note(text)
	}
	return err
}
