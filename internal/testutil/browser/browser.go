//go:build unix

// Package browser drives real browsers in tests: Chromium and Firefox, without a
// window. Both speak WebDriver BiDi, a protocol of JSON messages over a websocket,
// which Firefox serves itself and chromedriver serves for Chromium.
//
//	p := browser.Start(t, browser.Chromium, browser.Look{Dark: true})
//	p.Open("file:///…/report.html")
//	p.Click("#details")
//	p.Wait("document.querySelectorAll('tr').length > 3")
//
// Whatever goes wrong ends the test, and so does an exception that the page itself
// does not catch. Only tests import this package.
package browser

import (
	"os"
	"os/exec"
	"testing"
	"time"
)

// patience bounds every answer of a browser. It only guards against a hang, since no test
// may depend on how fast the machine is.
const patience = 5 * time.Minute

// A Look is how a page is shown. The zero value is a light page, 1,280 by 900 pixels.
type Look struct {
	Width, Height int  // of the page, in its pixels
	Dark          bool // the reader prefers dark pages
	Still         bool // the reader prefers reduced motion
}

// A Kind is one of the browsers.
type Kind string

// The browsers that tests are run in. Only long tests use Firefox.
const (
	Chromium Kind = "chromium"
	Firefox  Kind = "firefox"
)

// program finds one program of a browser: what the environment variable names, or else
// the first of names on the PATH.
func program(t testing.TB, variable string, names ...string) string {
	t.Helper()
	if path := os.Getenv(variable); path != "" {
		return path
	}
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("%s is not installed: install it, or name its program in %s", names[0], variable)
	return ""
}

// Start starts a browser with an empty page. It ends with the test. The test is skipped
// where the browser is missing.
func Start(t testing.TB, kind Kind, look Look) *Page {
	t.Helper()
	if look.Width == 0 {
		look.Width = 1280
	}
	if look.Height == 0 {
		look.Height = 900
	}
	var w *wire
	downloads := t.TempDir()
	switch kind {
	case Chromium:
		w = startChromium(t, look, downloads)
	case Firefox:
		w = startFirefox(t, look, downloads)
	default:
		t.Fatalf("browser %q: want %s or %s", kind, Chromium, Firefox)
	}
	return newPage(t, w, look, downloads)
}
