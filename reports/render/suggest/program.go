package suggest

import (
	"cmp"
	"strings"

	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
)

// Program is how the reader types a command. The zero value stands for simulate in a POSIX shell.
type Program struct {
	// Invocation starts a custom build, as "go run example.org/cmd" does.
	Invocation string
	// OneLine is set on Windows, where cmd.exe and PowerShell continue a line in different ways.
	OneLine bool
	// GivenPaths is set if the reader is in the directory of the command line, which names the files of protocols.
	GivenPaths bool
}

// With returns the command that runs the program with the arguments.
func (p Program) With(args ...string) string {
	return strings.TrimSpace(cmp.Or(p.Invocation, "simulate") + " " + shell.Portable(args...))
}

// Command returns a stored command as the reader types it. Results store it with the name simulate, so that they do not
// depend on how the program was started.
func (p Program) Command(stored string) string {
	if p.GivenPaths {
		stored = shell.ParseCommand(stored).Edited("protocol", protofile.GivenPaths).String()
	}
	command := shell.Requote(stored)
	if arguments, ok := strings.CutPrefix(command, "simulate run "); ok {
		return p.With("run") + " " + arguments
	}
	return command
}

// Wrap indents a command, and continues it with backslashes so that a shell still reads one command.
func (p Program) Wrap(command string, width int) string {
	return shell.Wrap(shell.BeforeFlags(command), width, p.OneLine) + "\n"
}
