//go:build long && linux

package extended_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"interleave/cmd/internal/weblink"
	"interleave/internal/testutil/browser"
	"interleave/txnproto/external"
)

// Pyodide has 32-bit hashes, which give some sets another order.
func TestEditorGivesTheNativeResults(t *testing.T) {
	needs(t, "npm")
	p := withStarter(t)
	p.run(0, words("serve --out site"))
	server := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(p.dir, "site"))))
	defer server.Close()
	page := browser.Start(t, browser.Chromium, browser.Look{Width: 1366, Height: 768, Still: true})
	page.Open(server.URL + "/#view=protocol")
	page.Wait("document.getElementById('code')")

	examples, _ := filepath.Glob("../../../examples/python/*.py")
	codes := []string{external.PythonStarter()}
	for _, file := range examples {
		text, _ := os.ReadFile(file)
		codes = append(codes, string(text))
	}
	for _, code := range codes {
		title, _, _ := strings.Cut(code, "\n")
		page.Eval(fmt.Sprintf("Object.assign(document.getElementById('code'), {value: %q}).dispatchEvent(new Event('input'))", code), nil)
		p.write("mine.py", page.Download("#download", "mine.py"))
		page.Click("#compare")
		// Chromium runs a page at a low priority, so on a busy machine the comparison can outlast the patience of page.Wait.
		eventually(t, "the comparison", func() (isDone bool) {
			time.Sleep(time.Second)
			page.Eval("!!document.querySelector('dialog .digest, dialog .status.failed')", &isDone)
			return isDone
		})
		link := p.run(0, append(strings.Fields(page.Text("dialog .command code"))[1:], "--print-link"))
		fields, _ := weblink.Parse(strings.TrimSpace(link))
		if got, want := page.Text("dialog .digest"), weblink.Value(fields, "digest"); got != want {
			t.Errorf("%s: the browser has the digest %s, and the command %q", title, got, want)
		}
		t.Log(title, page.Text("dialog .digest"))
		page.Press("Escape")
	}
}
