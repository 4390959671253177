package pool

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/protofile"
)

// A protocol that is being debugged may print anything, so no stream that a program parses is within its reach:
//
//	                       in a command      in a worker process
//	the output             standard output   the pipe for reports, as lines with a JSON object
//	our errors             standard error    the pipe for reports, as lines with a JSON string
//	os.Stdout, os.Stderr   standard error    standard output, which is the command's standard error
//	the runtime's text     standard error    standard error, which is a crashLog

// ParentVariable is set for a copy of this program that another has started. Its first line is the descriptor or handle of the
// pipe for reports, or "none". The others are protofile.InheritedArgs, which quote the user's code: any user of the
// machine can read a command line.
const ParentVariable = "SIMULATE_PARENT"

// Adopt gives cmd, a copy of this program, the protocols that this one has loaded. It sends the prints of cmd to this
// process's standard error, and discards its output. The standard error of cmd is left for its errors.
func Adopt(cmd *exec.Cmd) { adopt(cmd, "none") }

func adopt(cmd *exec.Cmd, reports string) {
	cmd.Stdout = os.Stderr
	lines := append([]string{reports}, protofile.InheritedArgs()...)
	cmd.Env = append(cmd.Environ(), ParentVariable+"="+strings.Join(lines, "\n"))
}

// Args returns the arguments of this process, with those that its parent has kept off the command line.
func Args() []string {
	return slices.Concat(os.Args[1:], strings.Split(os.Getenv(ParentVariable), "\n")[1:])
}

// TakeStreams returns the writers for this process's output and errors, and leaves os.Stdout and os.Stderr to prints.
// The owner of the process calls it once, before it starts a goroutine, and then unsets ParentVariable.
//
// It overwrites the files instead of the variables, because loggers have copied those. The descriptors stay as they
// are, so that /dev/stdout keeps its meaning.
func TakeStreams() (out, errs io.Writer) {
	stdout, stderr := *os.Stdout, *os.Stderr
	parent, isCopy := os.LookupEnv(ParentVariable)
	if !isCopy {
		*os.Stdout = stderr
		return &stdout, &stderr
	}
	*os.Stderr = stdout
	runtimeStream = &stderr
	reports, _, _ := strings.Cut(parent, "\n")
	handle, err := strconv.ParseUint(reports, 10, 64)
	if err != nil {
		return io.Discard, &stderr
	}
	pipe := inheritedPipe(uintptr(handle))
	return pipe, quotingWriter{pipe}
}

// runtimeStream keeps the garbage collector from closing the standard error of a worker.
//
//lint:ignore U1000 It is only held.
var runtimeStream *os.File

// quotingWriter makes a line with a JSON string of each write.
type quotingWriter struct{ to io.Writer }

func (w quotingWriter) Write(p []byte) (int, error) {
	if err := json.NewEncoder(w.to).Encode(string(p)); err != nil {
		return 0, err
	}
	return len(p), nil
}
