package outfiles

import "testing"

func TestStoredInputsInWindows1252AreConverted(t *testing.T) {
	for stored, want := range map[string]string{
		"-- Gr\xf6\xdfe \x80\x81 é\r\n": "-- Größe €\u0081 é\n",
		"-- Größe\r\n":                  "-- Größe\r\n", // The names of stored runs depend on these line endings.
		"\xff\xfe\xf6\x00":              "\xff\xfe\xf6\x00",
	} {
		text, err := Request{Files: map[string][]byte{"a.sql": []byte(stored)}}.Text(struct{}{})
		if err != nil {
			t.Fatal(err)
		}
		if r, err := ReadRequest(text); err != nil || string(r.Files["a.sql"]) != want {
			t.Errorf("%q is read as %q (%v), want %q", stored, r.Files["a.sql"], err, want)
		}
	}
}
