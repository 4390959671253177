package pool

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"strconv"
)

// A protocol that is being debugged may print anything, so no stream that a program parses is within its reach:
//
//	                       in a command      in a worker process
//	the output             standard output   the pipe for reports, as lines with a JSON object
//	our errors             standard error    the pipe for reports, as lines with a JSON string
//	os.Stdout, os.Stderr   standard error    standard output, which is the command's standard error
//	the runtime's text     standard error    standard error, which is a crashLog

// ReportsVariable is set for a copy of this program whose standard output is for prints. Its value is the descriptor or
// handle of the pipe for reports, or "none".
const ReportsVariable = "SIMULATE_REPORTS"

// ShowPrints sends the prints of cmd, a copy of this program, to this process's standard error, and discards its output.
// The standard error of cmd is left for its errors.
func ShowPrints(cmd *exec.Cmd) { connectStreams(cmd, "none") }

func connectStreams(cmd *exec.Cmd, reports string) {
	cmd.Stdout = os.Stderr
	cmd.Env = append(cmd.Environ(), ReportsVariable+"="+reports)
}

// TakeStreams returns the writers for this process's output and errors, and leaves os.Stdout and os.Stderr to prints.
// The owner of the process calls it once, before it starts a goroutine, and then unsets ReportsVariable.
//
// It overwrites the files instead of the variables, because loggers have copied those. The descriptors stay as they
// are, so that /dev/stdout keeps its meaning.
func TakeStreams() (out, errs io.Writer) {
	stdout, stderr := *os.Stdout, *os.Stderr
	reports, isCopy := os.LookupEnv(ReportsVariable)
	if !isCopy {
		*os.Stdout = stderr
		return &stdout, &stderr
	}
	*os.Stderr = stdout
	runtimeStream = &stderr
	handle, err := strconv.ParseUint(reports, 10, 64)
	if err != nil {
		return io.Discard, &stderr
	}
	pipe := inheritedPipe(uintptr(handle))
	return pipe, quotingWriter{pipe}
}

// runtimeStream keeps the garbage collector from closing the standard error of a worker.
var runtimeStream *os.File

// quotingWriter makes a line with a JSON string of each write.
type quotingWriter struct{ to io.Writer }

func (w quotingWriter) Write(p []byte) (int, error) {
	if err := json.NewEncoder(w.to).Encode(string(p)); err != nil {
		return 0, err
	}
	return len(p), nil
}
