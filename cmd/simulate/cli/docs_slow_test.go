//go:build slow

package cli

import "testing"

// TestDocumentedCommands runs the console blocks of the manual, and checks their exit codes, the
// output shown below them and the pictures they write to docs/images. See CONTRIBUTING.md.
// The pages with experiments are left to TestDocumentedExperiments.
func TestDocumentedCommands(t *testing.T) { runPages(t, false) }
