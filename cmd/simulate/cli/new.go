package cli

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/txnproto/external"
)

// newCommand implements simulate new.
type newCommand struct {
	env     *environment
	starter *external.Starter // set when the argument is checked
}

func newNewCommand(env *environment) *cobra.Command {
	cmd := &newCommand{env: env}
	return &cobra.Command{
		Use:   "new FILE",
		Short: "Start a protocol of your own in Python, Java or C++",
		Long: `Write a small protocol that already passes simulate test, for you to edit:
strict two-phase locking with wait-die. The extension of FILE selects the
language: .py, .java or .cpp. The library, which documents every method, is
written beside it. No file is overwritten.`,
		Example: "  simulate new my2pl.py\n  simulate new My2pl.java\n  simulate new my2pl.cpp",
		Args: func(_ *cobra.Command, args []string) (err error) {
			if len(args) != 1 {
				return badf("file: found %s: want one name that ends in .py, .java or .cpp, such as my2pl.py", plural(len(args), "argument"))
			}
			if cmd.starter, err = external.NewStarter(args[0]); err != nil {
				return badf("file: %w", err)
			}
			return nil
		},
		RunE: cmd.run,
	}
}

func (cmd *newCommand) run(_ *cobra.Command, args []string) error {
	path, s := args[0], cmd.starter
	if _, err := os.Lstat(path); err == nil {
		return badf("file: %s exists already: want a new name", path)
	}
	if err := cmd.env.checkWritable("file", path); err != nil {
		return err
	}
	if err := cmd.writeLibrary(s); err != nil {
		return err
	}
	if err := writeNew(path, s.Text); err != nil {
		return err
	}
	text := fmt.Sprintf("Wrote %s, which implements wait-die. %s documents the methods.\n", path, s.LibraryPath)
	if s.Build != "" {
		text += "\nBuild it, and again after each edit:\n  " + s.Build + "\n"
	}
	program := cmd.env.program.invocation
	cmd.env.show(fmt.Sprintf("%s\nTest it, and compare it with built-in protocols:\n  %s\n  %s\n",
		text, program.With("test", s.Protocol), program.With("run", "--protocol", s.Protocol+",2pl,occ")))
	return nil
}

// writeNew writes a file that does not exist. It is not recorded as an output, because it belongs to the user even before
// the first edit.
func writeNew(path, text string) error {
	return withFlag("file", atomicfile.Write(path, atomicfile.OwnPart, text))
}

// writeLibrary leaves a file that exists, which the user may have edited.
func (cmd *newCommand) writeLibrary(s *external.Starter) error {
	if !outdir.Exists("", s.LibraryPath) {
		return writeNew(s.LibraryPath, s.Library)
	}
	if old, _ := input.ReadFile(s.LibraryPath, 1<<20); string(old) != s.Library {
		cmd.env.note(s.LibraryPath + " is not the library of this release: remove it, and the next simulate new writes that")
	}
	return nil
}
