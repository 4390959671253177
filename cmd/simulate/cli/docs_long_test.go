//go:build long

package cli

import "testing"

// TestDocumentedExperiments is TestDocumentedCommands for the pages that take minutes. On a page that marks a command as
// slow, it shortens the runs and checks only the exit codes, unless -rewrite is given.
func TestDocumentedExperiments(t *testing.T) { runPages(t, true) }
