//go:build long && unix

package page

import (
	"testing"

	"interleave/internal/testutil/browser"
)

func TestInFirefox(t *testing.T) { checkPages(t, browser.Firefox) }
