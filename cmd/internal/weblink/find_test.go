package weblink

import (
	"strings"
	"testing"
)

const site, ranLink = "http://127.0.0.1:2357/", "#protocol=2pl,occ&theta=0.8&version=0.9.0&digest=0123456789abcdef"

func TestFindRemovesWrappings(t *testing.T) {
	for _, link := range []string{ranLink, ranLink + "&view=watch", "#theta=0.8", "#goal=p99<5ms,throughput>600,starved>.1&rows=A+(new)"} {
		for _, form := range []string{
			"URL", `"URL"`, "'URL'", "“URL”", "„URL“", "`URL`", "See <URL>.", "URL.", "Is it URL?", "(see URL),", "**URL**", "_URL_",
			"[my run](URL)", `[my run](URL "title").`, "[URL](URL)", "[1]: URL", "[[URL][my run]]", "<URL|my run>", "|a|URL|b|",
			"`my run <URL>`_", `\href{URL}{run}`, `<a href="URL">URL</a>`, "<string>URL</string>", "URL<br>", `{"link":"URL","n":1}`,
			"[InternetShortcut]\r\nurl=URL\r\n", "Title\n=====\nURL\n> URL\nhttps://example.org/?a=b&c=d", `simulate run --link="URL"`,
		} {
			text := strings.ReplaceAll(form, "URL", site+link)
			if got, err := Find(text); got != link {
				t.Errorf("%s: got %s, %v", text, got, err)
			}
		}
	}
}

func TestFind(t *testing.T) {
	for text, want := range map[string]string{
		`"theta=0.8&ops=2"`:                        "theta=0.8&ops=2",
		"#rows=a)+it's_":                           "#rows=a)+it's_",
		"With theta=0.8: «" + ranLink + "»":        ranLink,
		"7," + ranLink + ",late":                   ranLink,
		strings.ReplaceAll(ranLink, "&", `\u0026`): ranLink,
		ranLink + "0":                              ranLink + "0",
		ranLink + "," + site + "#ops=2":            "",
		ranLink + " ops=2&theta=1":                 "",
		site:                                       "",
	} {
		if got, err := Find(text); got != want || (err == nil) != (want != "") {
			t.Errorf("%s: got %q, %v", text, got, err)
		}
	}
}

func TestFindRefusesABrokenLink(t *testing.T) {
	for at := len("#protocol="); at < len(ranLink); at++ {
		if got, err := Find(site + ranLink[:at] + "\n" + ranLink[at:]); err == nil {
			t.Errorf("broken at %d: got %s", at, got)
		}
	}
}

func FuzzFind(f *testing.F) {
	f.Add("See [it](" + site + ranLink + ").")
	f.Fuzz(func(t *testing.T, text string) {
		if link, _ := Find(text); len(strings.Fields(link)) > 1 {
			t.Errorf("got %q", link)
		}
	})
}

func TestUnwrapKeepsSpacesInValues(t *testing.T) {
	for typed, want := range map[string]string{
		"'#ops=2'": "#ops=2", "See <" + ranLink + "> for it.": ranLink,
		"#ops=2, 4": "#ops=2, 4", ranLink + "&ops=2, 4": ranLink + "&ops=2, 4",
	} {
		if got := Unwrap(typed); got != want {
			t.Errorf("%s: got %s", typed, got)
		}
	}
}
