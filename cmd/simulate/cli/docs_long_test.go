//go:build long

package cli

import "testing"

// TestDocumentedExperiments is TestDocumentedCommands for the pages that take minutes.
func TestDocumentedExperiments(t *testing.T) { runPages(t, true) }
