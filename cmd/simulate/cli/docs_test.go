package cli

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/manual"
	"interleave/internal/testutil/golden"
)

const checkout = "../../.."

// manualPages returns the Markdown files of the manual, relative to the checkout.
func manualPages(t *testing.T) []string {
	t.Helper()
	docs, err := fs.Glob(os.DirFS(checkout), "docs/*/*.md")
	if err != nil || len(docs) == 0 {
		t.Fatalf("no pages in docs: %v", err)
	}
	return append([]string{"README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md", "docs/README.md"}, docs...)
}

func readPage(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(checkout, page))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// expectPage compares a committed file with its generated content, or updates it with -rewrite.
func expectPage(t *testing.T, page, generated string) {
	t.Helper()
	diff := cmp.Diff(readPage(t, page), generated)
	if diff == "" {
		return
	}
	if !golden.Rewriting() {
		t.Errorf("%s is out of date; rerun this test with -rewrite:\n%s", page, diff)
	} else if err := os.WriteFile(filepath.Join(checkout, page), []byte(generated), 0o644); err != nil {
		t.Fatal(err)
	}
}

// codeBlock matches a fenced block. The groups are its language and its content.
var codeBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")

func TestHistoryFormatExample(t *testing.T) {
	_, section, _ := strings.Cut(readPage(t, "docs/reference/output.md"), "\n## History files\n")
	blocks := codeBlock.FindAllStringSubmatch(section, 3) // the file, the command and its output
	out, errs, code := command(nil, blocks[0][2], "check", "-")
	if !strings.Contains(out, blocks[2][2]) || errs != "" || code != exitFailed {
		t.Errorf("exit %d: %s printed:\n%s", code, errs, out)
	}
}

// exampleModule is the module that the guide starts from, relative to the checkout.
const exampleModule = "examples/research"

func TestGuideQuotesTheExample(t *testing.T) {
	root, _ := filepath.Glob(filepath.Join(checkout, exampleModule, "*.go"))
	packages, _ := filepath.Glob(filepath.Join(checkout, exampleModule, "*", "*.go"))
	var source strings.Builder
	for _, name := range append(root, packages...) {
		source.WriteString(readPage(t, strings.TrimPrefix(filepath.ToSlash(name), checkout)))
	}
	steps := readPage(t, "docs/guides/extend.md")
	quoted := 0
	for _, block := range codeBlock.FindAllStringSubmatch(steps, -1) {
		if block[1] != "go" {
			continue
		}
		if quoted++; !strings.Contains(source.String(), block[2]) {
			t.Errorf("%s does not have this code of the guide:\n%s", exampleModule, block[2])
		}
	}
	if quoted == 0 {
		t.Error("the guide has no Go code")
	}
}

func TestManualLinks(t *testing.T) {
	link := regexp.MustCompile(`\]\(([^):#]*)(?:#([^)]*))?\)`)
	sourcePath := regexp.MustCompile("`((?:cmd|course|docs|examples|experiments|internal|nodes|reports|scripts|sim|tools|txnproto|workloads)/[\\w/-]+\\.(?:go|md|js|html|sql|yaml))`")
	headings := map[string][]string{} // by page
	hasHeading := func(page, anchor string) bool {
		if headings[page] == nil {
			headings[page] = anchors(readPage(t, page))
		}
		return slices.Contains(headings[page], anchor)
	}
	for _, page := range manualPages(t) {
		prose := codeBlock.ReplaceAllString(readPage(t, page), "")
		for _, m := range link.FindAllStringSubmatch(prose, -1) {
			target := page
			if m[1] != "" {
				target = filepath.Join(filepath.Dir(page), m[1])
			}
			if _, err := os.Stat(filepath.Join(checkout, target)); err != nil {
				t.Errorf("%s: broken link: %v", page, err)
			} else if m[2] != "" && !hasHeading(target, m[2]) {
				t.Errorf("%s: %s has no heading #%s", page, target, m[2])
			}
		}
		for _, m := range sourcePath.FindAllStringSubmatch(prose, -1) {
			if _, err := os.Stat(filepath.Join(checkout, m[1])); err != nil {
				t.Errorf("%s: %v", page, err)
			}
		}
	}
}

// Messages, comments and examples name pages of the manual.
func TestSourceNamesPages(t *testing.T) {
	pages, named := manualPages(t), 0
	pageName := regexp.MustCompile(`docs/[\w/-]+\.md`)
	for _, root := range strings.Fields("cmd course examples experiments internal nodes reports scripts sim txnproto workloads") {
		err := fs.WalkDir(os.DirFS(checkout), root, func(file string, entry fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case entry.IsDir() || strings.HasSuffix(file, "_test.go") || strings.HasSuffix(file, ".gz"):
				return nil
			}
			for _, page := range pageName.FindAllString(readPage(t, file), -1) {
				if named++; !slices.Contains(pages, page) {
					t.Errorf("%s names %s, which is not a page of the manual", file, page)
				}
			}
			return nil
		})
		if err != nil {
			t.Error(err)
		}
	}
	if named == 0 {
		t.Error("no file names a page")
	}
}

// anchors returns the link fragments of a page's headings.
func anchors(text string) []string {
	var all []string
	for _, m := range regexp.MustCompile(`(?m)^#+ (.*)`).FindAllStringSubmatch(text, -1) {
		all = append(all, manual.Anchor(m[1]))
	}
	return all
}
