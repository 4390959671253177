package manual

import (
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

func tree(page string) fstest.MapFS {
	return fstest.MapFS{
		"docs/README.md":       {Data: []byte("# Manual\n\n## Guides\n\n- [First](guides/first.md): a task.\n\n## Project\n\n### Releases\n\n- [Changes](../CHANGELOG.md)\n")},
		"docs/guides/first.md": {Data: []byte(page)},
		"docs/images/a.svg":    {Data: []byte("<svg/>")},
		"CHANGELOG.md":         {Data: []byte("# Changelog\n\n## Added\n\n## Added\n\nSee the [guide](docs/guides/first.md#the-end).\n")},
	}
}

func TestRender(t *testing.T) {
	m, err := Render(tree("# The first guide\n\nSee [below](#the-end), the [contents](../README.md)\nand [Go](https://go.dev).\n\n" +
		"![A chart](../images/a.svg)\n\n## 2. Run `--out`, then stop\n\n```console\n$ simulate > a\n```\n```\n$ 5\n```\n\n" +
		"| Flag | Use |\n|---|---|\n| `a\\|b` | p99 \\< 5<br>or more |\n"))
	if err != nil {
		t.Fatal(err)
	}
	guide, changelog := m.Parts[0].Groups[0].Pages[0], m.Parts[1].Groups[0].Pages[0]
	if m.Parts[0].Title != "Guides" || guide.Label != "First" || string(m.Files["manual/images/a.svg"]) != "<svg/>" {
		t.Errorf("part %q, page %q, files %q", m.Parts[0].Title, guide.Label, m.Files)
	}
	if a, b := m.Parts[0].Groups[0].Title, m.Parts[1].Groups[0].Title; a != "" || b != "Releases" {
		t.Errorf("the groups have the titles %q and %q", a, b)
	}
	want := []Section{
		{1, "The first guide", "manual/guides/first.html#the-first-guide", "See below, the contents and Go.\n\n", nil},
		{2, "2. Run --out, then stop", "manual/guides/first.html#2-run---out-then-stop", "$ simulate > a\n\nFlag · Use\na|b · p99 < 5 or more\n", []Definition{{"a|b", "a|b · p99 < 5 or more", true}}},
	}
	if diff := cmp.Diff(want, guide.Sections); diff != "" {
		t.Error(diff)
	}
	html := string(m.Contents.Body + guide.Body + changelog.Body)
	for _, want := range []string{
		`href="manual/changelog.html"`, `href="manual/index.html"`, `href="https://go.dev"`, `src="manual/images/a.svg"`,
		`<a href="manual/guides/first.html#the-end">below`, `<a href="manual/guides/first.html#the-end">guide`,
		`<h2 id="added">`, `<h2 id="added-1">`,
		`<span class="prompt">$ </span>simulate &gt; a`, `<code>$ 5`, `<td>p99 &lt; 5<br>or more</td>`,
	} {
		if !strings.Contains(html, want) {
			t.Errorf("no %s in\n%s", want, html)
		}
	}
}

func TestRenderErrors(t *testing.T) {
	for page, want := range map[string]string{
		"No title.\n":                     "docs/guides/first.md: the page must start with a title",
		"# Title\n\n![](../images/b.svg)": "docs/guides/first.md: open docs/images/b.svg",
	} {
		if _, err := Render(tree(page)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", page, err, want)
		}
	}
}
