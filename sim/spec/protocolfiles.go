package spec

import (
	"fmt"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/protofile"
)

// notLoadedError is the error for a reference to a protocol in a file that the command line has not named.
func notLoadedError(reference string) error {
	file := "FILE"
	if protofile.IsPath(reference) {
		file = reference
	}
	return message.ErrorIn("protocol", "%q is a protocol in a file, and only the command line can name code to execute: "+
		"if you trust that file, give simulate the flag --%s %s", reference, protofile.Flag, file)
}

// warnOfOtherCode reports the protocols whose files have changed since a spec or a link recorded their hashes.
func (n *notes) warnOfOtherCode(f *Field, text string) {
	if f.Name != "protocol" {
		return
	}
	for reference := range strings.SplitSeq(text, ",") {
		_, hash := protofile.CutHash(reference)
		if file := protofile.Find(reference); file != nil && !strings.HasPrefix(file.Hash, hash) {
			n.add(fmt.Sprintf("the settings name %s, but %s has other code, which runs instead", reference, file.Path))
		}
	}
}

// checkFile rejects what needs an optional method that a protocol in a file does not have.
func (c *compatibility) checkFile() error {
	file := protofile.Named(c.run.Protocol)
	if file == nil {
		return nil
	}
	if !file.Scans && c.run.Traffic().scans() {
		return c.incompatible("workload", "protocol", "has no method scan", "a workload without scans")
	}
	if plan, _ := c.run.Faults().Plan(); !file.Recovers && plan.HasFailures() { // The validator reports an invalid plan.
		setting := "fault"
		if c.run.Fault == "" {
			setting = "crash"
		}
		return c.incompatible(setting, "protocol", "has no method recover, which a new leader needs", "no failures")
	}
	return nil
}
