package site

import (
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"strings"
	"testing"

	"interleave"
)

// Every page of the manual is in the table of contents, every link leads to a file or a heading of the site, and no text
// in angle brackets has become a tag.
func TestManualPages(t *testing.T) {
	files, err := read(static, "static")
	if err != nil {
		t.Fatal(err)
	}
	if err := addManual(files); err != nil {
		t.Fatal(err)
	}
	pages, _ := fs.Glob(interleave.Source(), "docs/*/*.md")
	if len(pages) == 0 {
		t.Fatal("no page is embedded")
	}
	for _, page := range pages {
		if files["manual"+strings.TrimSuffix(strings.TrimPrefix(page, "docs"), "md")+"html"] == nil {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
	link := regexp.MustCompile(`<(?:a|img|link|script) [^>]*?(?:href|src)="([^"]*)"`)
	id := regexp.MustCompile(`<\w+ [^>]*?\bid="([^"]*)"`)
	tag := regexp.MustCompile(`</?(\w+)[^>]*>`)
	markdownTag := regexp.MustCompile(`^(a|blockquote|br|code|em|h[1-4]|img|li|ol|p|pre|span|strong|table|tbody|td|th|thead|tr|ul)$`)
	for name, content := range files {
		if path.Ext(name) != ".html" {
			continue
		}
		for _, m := range link.FindAllStringSubmatch(string(content), -1) {
			to, err := url.Parse(m[1])
			switch {
			case err != nil:
				t.Errorf("%s: %v", name, err)
			case to.IsAbs() || to.Path == "" || to.Path == "./": // another site, or a view
			case files[to.Path] == nil:
				t.Errorf("%s: the site has no file %s", name, to.Path)
			case to.Fragment != "" && !strings.Contains(string(files[to.Path]), `id="`+to.Fragment+`"`):
				t.Errorf("%s: %s has no heading #%s", name, to.Path, to.Fragment)
			}
		}
		// The style of the page's own element would apply to a heading with the same name.
		ids := map[string]bool{}
		for _, m := range id.FindAllStringSubmatch(string(content), -1) {
			if ids[m[1]] {
				t.Errorf("%s: two elements have the id %s", name, m[1])
			}
			ids[m[1]] = true
		}
		_, article, _ := strings.Cut(string(content), "<article>")
		article, _, _ = strings.Cut(article, "</article>")
		for _, m := range tag.FindAllStringSubmatch(article, -1) {
			if !markdownTag.MatchString(m[1]) {
				t.Errorf("%s: %s is read as HTML; put it in backticks", name, m[0])
			}
		}
	}
}
