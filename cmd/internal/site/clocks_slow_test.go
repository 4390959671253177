//go:build (slow || long) && unix

package site

import (
	"bytes"
	"fmt"

	"interleave/internal/testutil/browser"
)

// clocks has an edit for each script with a limit of time that a busy machine could exceed.
var clocks = []struct{ file, old, replacement string }{
	// A download stalls only when the test calls its timer; see expireDownload.
	{"lib/fetch.js", "const idleTimeoutMs", `const timers = window.downloadTimers = new Set()
		const setTimeout = expire => (timers.add(expire), expire), clearTimeout = expire => timers.delete(expire)
		const idleTimeoutMs`},
	// The page waits for its database.
	{"lib/results.js", "setTimeout(reject, openTimeoutMs)", ""},
	// The sandbox may be silent until the test sets a limit.
	{"protocol/sandbox/host.js", "const maxSilentSeconds", `window.limitSilence = seconds => { maxSilentSeconds = seconds }
		let maxSilentSeconds = Infinity
		const originalLimit`},
	// Python reads the clock whenever it polls for a signal, so this clock measures its work.
	{"protocol/sandbox/worker.js", "const callLimitMs", `let readings = 0
		const performance = {now: () => ++readings / 20}
		const callLimitMs`},
}

// replaceClocks applies the edits in clocks, and updates the checksums that the static site has of those files.
func replaceClocks(files map[string][]byte) error {
	for _, c := range clocks {
		if !bytes.Contains(files[c.file], []byte(c.old)) {
			return fmt.Errorf("%s lacks %q", c.file, c.old)
		}
		entry := func() []byte {
			return fmt.Appendf(nil, "%q:%d", c.file, checksumsOf(map[string][]byte{c.file: files[c.file]})[c.file])
		}
		oldEntry := entry()
		files[c.file] = bytes.Replace(files[c.file], []byte(c.old), []byte(c.replacement), 1)
		if index, isStatic := files["index.html"]; isStatic {
			files["index.html"] = bytes.Replace(index, oldEntry, entry(), 1)
		}
	}
	return nil
}

// expireDownload waits until only one download remains, and lets its time run out. The caller must know that the
// stalled download has begun.
func expireDownload(p *browser.Page) {
	p.Wait("downloadTimers.size == 1")
	p.Eval("downloadTimers.forEach(expire => { downloadTimers.delete(expire); expire() })", nil)
}
