package input

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"
)

var encodings = map[string]string{
	"UTF-8":        "a\né€\n",
	"BOM":          "\xef\xbb\xbfa\né€\n",
	"concatenated": "\xef\xbb\xbfa\n\xef\xbb\xbfé€\n",
	"CRLF":         "a\r\né€\r\n",
	"CR":           "a\ré€\r",
	"PowerShell":   "\xff\xfea\x00\r\x00\n\x00\xe9\x00\xac\x20\r\x00\n\x00",
	"UTF-16BE":     "\xfe\xff\x00a\x00\n\x00\xe9\x20\xac\x00\n",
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

func TestOtherEncodingsAreRefused(t *testing.T) {
	for name, c := range map[string]struct{ data, want string }{
		"Windows-1252":         {"a\r\n\xe9\x80\r\n", "line 2 is not valid UTF-8"},
		"Shift JIS after BOM":  {"\xef\xbb\xbfa\r\x93\xfa\x96\x7b\r", "line 2 is not valid UTF-8"},
		"beyond the buffers":   {strings.Repeat("é€\n", 3000) + "\xe9\n", "line 3001 is not valid UTF-8"},
		"truncated character":  {"a\n\xe2\x82", "line 2 is not valid UTF-8"},
		"gzip":                 {"\x1f\x8b\x08", "line 1 is not valid UTF-8"},
		"UTF-16LE without BOM": {"a\x00\n\x00", "line 1 has a NUL byte"},
		"UTF-16BE without BOM": {"\x00a\x00\n", "line 1 has a NUL byte"},
		"UTF-32LE":             {"\xff\xfe\x00\x00a\x00\x00\x00", "line 1 has a NUL byte"},
		"UTF-16 after UTF-8":   {"a: 1\nb\x00:\x00", "line 2 has a NUL byte"},
	} {
		want := "f: " + c.want + ": want a plain text file, saved as UTF-8"
		for _, r := range []io.Reader{strings.NewReader(c.data), iotest.OneByteReader(strings.NewReader(c.data))} {
			if _, err := Read("f", r, 1<<20); !errors.Is(err, ErrEncoding) || err.Error() != want {
				t.Errorf("%s: %v, want %s", name, err, want)
			}
		}
	}
}

func TestReplacements(t *testing.T) {
	const text, want = "\ufeff\ufeffa\ufeff\r\ufeff\n\r\r\n5┬╡s 5┬Ás ┬╡ ┬", "a\ufeff\n\n\n\n5µs 5µs ┬╡ ┬"
	for _, r := range []io.Reader{strings.NewReader(text), iotest.OneByteReader(strings.NewReader(text))} {
		if got, err := Read("f", r, 1024); err != nil || string(got) != want {
			t.Errorf("got %q (%v), want %q", got, err, want)
		}
	}
}

func TestLimit(t *testing.T) {
	const want = "f: larger than the limit of 1 KiB"
	if _, err := Decode("f", bytes.Repeat([]byte("x"), 1025), 1024); err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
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
