//go:build slow && unix

package site

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"testing"

	"interleave/internal/testutil/browser"
)

// Unpacking does not depend on what the compiler emits: it restores truncated and overlong operands too.
func TestUnpackRandomBytes(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	rules := sectionRules[10]
	module := []byte("\x00asm\x01\x00\x00\x00")
	for range 2000 {
		var body []byte
		for range random.IntN(8) {
			body = append(body, rules[random.IntN(len(rules))].after...)
			for range random.IntN(8) {
				body = append(body, byte(random.Uint32())&[]byte{0x03, 0x83, 0xff}[random.IntN(3)])
			}
		}
		module = append(binary.AppendUvarint(append(module, byte(9+random.IntN(3))), uint64(len(body))), body...)
	}
	script, _ := static.ReadFile("static/lib/unpack.js")
	p := browser.Start(t, browser.Chromium, browser.Look{})
	p.Open(listen(t, Handler(map[string][]byte{"index.html": nil, "unpack.js": script, "random.bin": pack(module)})))
	var got []byte
	p.Eval("import('./unpack.js').then(async m => [...await m.unpack((await fetch('random.bin')).body)])", &got)
	if !bytes.Equal(got, module) {
		t.Errorf("the %d unpacked bytes differ from the %d packed", len(got), len(module))
	}
}
