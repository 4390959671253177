package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"net/url"
	"path"
	"regexp"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	tableast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/text"
)

// document is a parsed Markdown file.
type document struct {
	file     string // relative to the root of the module
	markdown []byte
	root     ast.Node
}

func parse(source fs.FS, file string) (*document, error) {
	markdown, err := fs.ReadFile(source, file)
	if err != nil {
		return nil, err
	}
	root := markdownParser().Parse(markdown)
	if title, ok := root.FirstChild().(*ast.Heading); !ok || title.Level != 1 {
		return nil, fmt.Errorf("%s: the page must start with a title", file)
	}
	return &document{file, markdown, root}, nil
}

// render returns the page of the document, and adds the images and data that it links to to files.
func (d *document) render(source fs.FS, files map[string][]byte) (*Page, error) {
	page := &Page{URL: urlOf(d.file), Sections: d.sections()}
	err := ast.Walk(d.root, func(node ast.Node, entering bool) (status ast.WalkStatus, err error) {
		if entering {
			switch node := node.(type) {
			case *ast.Link:
				node.Destination, err = d.resolve(source, node.Destination, files)
			case *ast.Image:
				node.Destination, err = d.resolve(source, node.Destination, files)
			case *tableast.Table:
				node.SetAttribute("tabindex", text.NewMultiLineValue("0", text.IdentityDecoder)) // A wide table scrolls, also by keyboard.
			}
		}
		return ast.WalkContinue, err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", d.file, err)
	}
	var body strings.Builder
	err = htmlRenderer().Render(&body, d.markdown, d.root)
	page.Body = template.HTML(body.String())
	return page, err
}

// resolve returns the URL of a link's destination. If that is a file other than a page, it adds the file to files.
func (d *document) resolve(source fs.FS, destination text.SingleLineValue, files map[string][]byte) (text.SingleLineValue, error) {
	link, err := url.Parse(destination.Value(d.markdown))
	if err != nil || link.IsAbs() {
		return destination, err
	}
	file := d.file
	if link.Path != "" {
		file = path.Join(path.Dir(d.file), link.Path)
	}
	link.Path = urlOf(file)
	if path.Ext(file) != ".md" {
		files[link.Path], err = fs.ReadFile(source, file)
	}
	return text.NewSingleLineValue(link.String(), text.IdentityDecoder), err
}

// sections gives each heading its anchor, and returns the text of the document by heading.
func (d *document) sections() []Section {
	var sections []Section
	uses := map[string]int{}
	for block := d.root.FirstChild(); block != nil; block = block.NextSibling() {
		heading, ok := block.(*ast.Heading)
		if !ok {
			last := &sections[len(sections)-1]
			last.Text += d.plainText(block) + "\n"
			last.Definitions = append(last.Definitions, d.definitions(block)...)
			continue
		}
		title := d.plainText(heading)
		anchor := Anchor(title)
		if uses[anchor]++; uses[anchor] > 1 {
			anchor = fmt.Sprintf("%s-%d", anchor, uses[anchor]-1)
		}
		heading.SetAttribute("id", text.NewMultiLineValue(anchor, text.IdentityDecoder))
		sections = append(sections, Section{Level: heading.Level, Heading: title, URL: urlOf(d.file) + "#" + anchor})
	}
	return sections
}

// definitions returns those in a list or a table.
func (d *document) definitions(block ast.Node) (all []Definition) {
	if block.Kind() == tableast.KindTable {
		block = block.LastChild() // its body
	}
	for line := block.FirstChild(); line != nil; line = line.NextSibling() {
		if line.Kind() != ast.KindListItem && line.Kind() != tableast.KindTableRow || !line.HasChildren() {
			continue
		}
		switch first := line.FirstChild().FirstChild().(type) {
		case *ast.Strong, *ast.Emphasis:
			if term, ok := strings.CutSuffix(d.plainText(first), ":"); ok {
				all = append(all, Definition{term, d.plainText(line), false})
			}
		case *ast.CodeSpan:
			if name := d.plainText(first); line.Kind() == tableast.KindTableRow && !strings.ContainsAny(name, "=(?") {
				all = append(all, Definition{name, d.plainText(line), true})
			}
		}
	}
	return all
}

var punctuation = regexp.MustCompile(`[^\pL\d _-]`)

// Anchor returns the name that GitHub gives to the anchor of a heading.
func Anchor(heading string) string {
	return strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// plainText returns the text of a node without markup. It omits images, and the output of commands.
func (d *document) plainText(root ast.Node) string {
	var plain []byte
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // returns no error
		switch node := node.(type) {
		case *ast.Image:
			return ast.WalkSkipChildren, nil
		case *ast.Text:
			if entering {
				plain = append(plain, node.Value.Value(d.markdown)...)
			} else if node.SoftLineBreak() {
				plain = append(plain, ' ')
			}
		case *ast.CodeSpan:
			if entering {
				plain = append(plain, node.Value.Value(d.markdown)...)
			}
		case *ast.CodeBlock:
			if entering && !node.Info.IsEmpty() {
				plain = append(plain, node.Value.Bytes(d.markdown)...)
			}
		case *ast.RawHTML: // a line break in a table
			if entering {
				plain = append(plain, ' ')
			}
		case *tableast.TableCell:
			if entering && node.PreviousSibling() != nil && node.HasChildren() {
				plain = append(plain, " · "...)
			}
		case *ast.Paragraph, *tableast.TableHeader, *tableast.TableRow:
			if !entering {
				plain = append(plain, '\n')
			}
		}
		return ast.WalkContinue, nil
	})
	return strings.TrimSpace(string(plain))
}
