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
		page.Click("#whole-test")
		verdict := awaitVerdict(page)
		p.run(0, words("test ./mine.py"), "mine "+strings.ToLower(verdict))

		page.Click("#compare")
		page.Wait("document.querySelector('dialog .digest')")
		link := p.run(0, append(strings.Fields(page.Text("dialog .command code"))[1:], "--print-link"))
		fields, _ := weblink.Parse(strings.TrimSpace(link))
		if got, want := page.Text("dialog .digest"), weblink.Value(fields, "digest"); got != want {
			t.Errorf("%s: the browser has the digest %s, and the command %q", title, got, want)
		}
		t.Log(title, verdict, page.Text("dialog .digest"))
		page.Press("Escape")
	}
}

// awaitVerdict returns the verdict of the whole test. Only the timeout of go test limits the wait, because Chromium runs a page
// at a low priority, and on a busy machine one property can take many minutes.
func awaitVerdict(page *browser.Page) string {
	const isDone = "document.querySelector('main').dataset.state == 'done' && /Passes|Fails/.test(document.querySelector('.verdict').innerText)"
	for done := false; !done; page.Eval(isDone, &done) {
		time.Sleep(time.Second)
	}
	return page.Text(".verdict")
}
