//go:build long

package extended_test

import "testing"

func TestExportsOfALargeClass(t *testing.T) { gradeExports(t, 200) }
