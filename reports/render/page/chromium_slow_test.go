//go:build slow && unix

package page

import (
	"testing"

	"interleave/internal/testutil/browser"
)

func TestInChromium(t *testing.T) { checkPages(t, browser.Chromium) }
