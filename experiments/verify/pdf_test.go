package verify

import (
	"compress/zlib"
	"fmt"
	"os"
	"strings"
	"testing"

	"interleave/sim/pool/store"
)

// figure returns a PDF file with the structure of a figure, whose streams are compressed at the given level.
func figure(level int, label string) string {
	pdf, table := "%PDF-1.3\n", "xref\n0 3\n0000000000 65535 f \n"
	for i, stream := range []struct{ dictionary, text string }{
		{"<</Filter /FlateDecode /Length %d>>", "BT (" + label + ") Tj ET\n"},
		{"<</Length %d\n/Filter /FlateDecode\n/Length1 1100\n>>", strings.Repeat("\nendstream\n", 100)},
	} {
		var data strings.Builder
		w, _ := zlib.NewWriterLevel(&data, level)
		fmt.Fprint(w, stream.text)
		w.Close()
		table += fmt.Sprintf("%010d 00000 n \n", len(pdf))
		pdf += fmt.Sprintf("%d 0 obj\n"+stream.dictionary+"\nstream\n%s\nendstream\nendobj\n", i+1, data.Len(), &data)
	}
	return fmt.Sprintf("%s%strailer\nstartxref\n%d\n%%%%EOF\n", pdf, table, len(pdf))
}

func TestFiguresAreComparedByContent(t *testing.T) {
	directory := func(pdf string) map[string]string {
		files := map[string]string{"figures/a.pdf": pdf, store.DataFile: "data"}
		files[store.SumsFile] = store.Checksums(files)
		return files
	}
	rendered, other := directory(figure(zlib.BestSpeed, "1500")), figure(zlib.NoCompression, "1500")
	edited := func(old, new string) string { return strings.Replace(other, old, new, 1) }
	for _, c := range []struct{ name, stored, want string }{
		{"no compression", other, ""},
		{"Huffman coding", figure(zlib.HuffmanOnly, "1500"), ""},
		{"another number", figure(zlib.NoCompression, "1600"), "stored: BT (1600) Tj ET"},
		{"a damaged stream", edited("1500", "1600"), "differs"},
		{"a wrong length", edited("/Length 1", "/Length 2"), "differs"},
		{"another dictionary", edited("/Length1 1100", "/Length1 1101"), "differs"},
		{"another offset", edited("0000000009", "0000000010"), "differs"},
		{"an offset in a stream", edited("0000000009", "0000000070"), "differs"},
		{"an appended object", other + "3 0 obj\n", "differs"},
		{"a truncated file", other[:70], "differs"},
	} {
		changed, err := new(experiment).compareFiles(store.SumsFile, directory(c.stored), rendered)
		if changed != nil || (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: changed files %v and error %v, want %q", c.name, changed, err, c.want)
		}
		changed, err = (&experiment{otherSource: true}).compareFiles(store.SumsFile, directory(c.stored), rendered)
		if err != nil || (changed == nil) != (c.want == "") {
			t.Errorf("%s, from another commit: changed files %v and error %v", c.name, changed, err)
		}
	}
}

// One commit wrote both files for the same run. It was built with the Go versions in their names.
func TestFiguresOfTwoGoVersionsAreEqual(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("testdata/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	a, b := read("go1.26.pdf"), read("go1.27.pdf")
	if a == b || pdfContent(a) != pdfContent(b) {
		t.Errorf("want other bytes with the same content: %s", firstDifferentLine(pdfContent(a), pdfContent(b)))
	}
}

func TestInflateStopsAtItsLimit(t *testing.T) {
	_, data, _ := strings.Cut(figure(zlib.BestSpeed, "1500"), "stream\n")
	const size = len("BT (1500) Tj ET\n")
	for _, limit := range []int{size - 1, size} {
		if _, _, err := inflate(data, limit); (err == nil) != (limit == size) {
			t.Errorf("%d bytes with a limit of %d: error %v", size, limit, err)
		}
	}
}

func FuzzPDFContent(f *testing.F) {
	f.Add(figure(zlib.BestSpeed, "1500"))
	f.Fuzz(func(t *testing.T, pdf string) {
		if pdfContent(pdf) == pdfContent(pdf+"\n") {
			t.Error("an appended line is ignored")
		}
	})
}
