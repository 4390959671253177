package testbed

import "testing"

func TestMulticoreCosts(t *testing.T) {
	buffer := func(enable, size string) string {
		return define(dbx1000Header, "ABORT_BUFFER_ENABLE "+enable, "ABORT_BUFFER_SIZE "+size)
	}
	checkDifferences(t, []difference{
		{dbx1000Header, "timer-slack=50µs\n|latch=800ns\n|retry-discount=0.65\n", "retry-buffer"},
		{buffer("true", "10"), "retry-buffer=10\n|timer-slack=", "is reduced"},
		{buffer("true", "5000"), "retry-buffer=1000\n|is reduced", ""},
		{buffer("true", "1"), "timer-slack=", "retry-buffer"},
		{buffer("false", "10"), "timer-slack=", "retry-buffer"},
		{define(dbx1000Header, "ABORT_PENALTY 0"), "latch=", "timer-slack"},
		{denevaHeader, "", "timer-slack|latch=|retry-discount|retry-buffer"},
	})
}
