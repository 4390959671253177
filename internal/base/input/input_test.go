package input

import (
	"bytes"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"
)

var encodings = map[string]string{
	"UTF-8":            "a\né€\n",
	"BOM":              "\xef\xbb\xbfa\né€\n",
	"concatenated":     "\xef\xbb\xbfa\n\xef\xbb\xbfé€\n",
	"CRLF":             "a\r\né€\r\n",
	"CR":               "a\ré€\r",
	"Windows-1252":     "a\n\xe9\x80\n",
	"PowerShell":       "\xff\xfea\x00\r\x00\n\x00\xe9\x00\xac\x20\r\x00\n\x00",
	"UTF-16BE":         "\xfe\xff\x00a\x00\n\x00\xe9\x20\xac\x00\n",
	"UTF-16LE, no BOM": "a\x00\n\x00\xe9\x00\xac\x20\n\x00",
	"UTF-16BE, no BOM": "\x00a\x00\n\x00\xe9\x20\xac\x00\n",
	"UTF-32LE":         "\xff\xfe\x00\x00a\x00\x00\x00\n\x00\x00\x00\xe9\x00\x00\x00\xac\x20\x00\x00\n\x00\x00\x00",
}

func TestEncodings(t *testing.T) {
	for name, data := range encodings {
		for _, n := range []int{1, 3000} { // the second crosses buffer boundaries
			want := strings.Repeat("a\né€\n", n)
			got, err := Read(name, iotest.OneByteReader(strings.NewReader(strings.Repeat(data, n))), int64(len(want)))
			if err != nil || string(got) != want {
				t.Errorf("%s, %d times: %.20q, %v", name, n, got, err)
			}
		}
	}
}

func TestRefusals(t *testing.T) {
	for data, want := range map[string]string{
		"\x1f\x8b\x08":            "f: compressed with gzip",
		"a: 1\nb\x00:\x00":        "f: line 2 has a NUL byte",
		strings.Repeat("x", 1025): "f: larger than the limit of 1 KiB",
	} {
		if _, err := Decode("f", []byte(data), 1024); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%.20q: %v, want %s", data, err, want)
		}
	}
}

func TestText(t *testing.T) {
	if got := Plain("“a”\u00a0‘é’ −1\u200b"); got != `"a" 'é' -1` {
		t.Errorf("Plain: %q", got)
	}
	if got := Printable("é\n\x1b[2J\u202e"); got != `é\n\x1b[2J\u202e` {
		t.Errorf("Printable: %q", got)
	}
}

func FuzzDecode(f *testing.F) {
	for _, data := range encodings {
		f.Add([]byte(data))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		text, err := Decode("f", data, 1<<20)
		if err != nil {
			return
		}
		if !utf8.Valid(text) || bytes.ContainsAny(text, "\r\x00") {
			t.Fatalf("not plain text: %q", text)
		}
		if again, err := Decode("f", text, 1<<20); err == nil && !bytes.Equal(again, text) {
			t.Fatalf("%q decodes again to %q", text, again)
		}
	})
}
