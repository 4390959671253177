//go:build slow

package reports

import "testing"

func TestConclusionsOfManySweepsAgreeWithMarks(t *testing.T) { checkConclusions(t, 100, 20) }
