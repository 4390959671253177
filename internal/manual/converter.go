package manual

import (
	"bytes"
	"fmt"
	"io"
	"sync"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/util"
)

// markdownParser reads Markdown with GitHub's tables.
var markdownParser = sync.OnceValue(func() parser.Parser {
	return parser.New(parser.WithExtensions(extension.NewTableParser()))
})

// htmlRenderer keeps raw HTML, which the manual needs for line breaks in tables.
var htmlRenderer = sync.OnceValue(func() html.Renderer {
	return html.New(html.WithUnsafe(), html.WithExtensions(extension.NewTableHTMLRenderer()),
		html.WithNodeRenderer(ast.KindCodeBlock, html.NodeRendererFunc(renderCode)))
})

// renderCode writes a code block so that it can be scrolled by keyboard, and copied without its shell prompts.
func renderCode(w io.Writer, markdown []byte, node ast.Node, entering bool, _ renderer.Context) (ast.WalkStatus, error) {
	if !entering {
		return ast.WalkContinue, nil
	}
	block := node.(*ast.CodeBlock)
	language, _ := block.Language(markdown)
	var code []byte
	for line := range bytes.Lines(block.Value.Bytes(markdown)) {
		if command, ok := bytes.CutPrefix(line, []byte("$ ")); ok && language == "console" {
			code, line = append(code, `<span class="prompt">$ </span>`...), command
		}
		code = append(code, util.EscapeHTML(line)...)
	}
	_, err := fmt.Fprintf(w, "<pre data-language=%q tabindex=\"0\"><code>%s</code></pre>\n", language, code)
	return ast.WalkContinue, err
}
