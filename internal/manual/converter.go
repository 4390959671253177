package manual

import (
	"bytes"
	"fmt"
	"sync"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/renderer"
	"github.com/yuin/goldmark/renderer/html"
	"github.com/yuin/goldmark/util"
)

// converter reads Markdown with GitHub's tables. It keeps raw HTML, which the manual needs for line breaks in tables.
var converter = sync.OnceValue(func() goldmark.Markdown {
	const beforeDefaults = 0
	return goldmark.New(
		goldmark.WithExtensions(extension.Table),
		goldmark.WithRendererOptions(html.WithUnsafe(), renderer.WithNodeRenderers(util.Prioritized(codeRenderer{}, beforeDefaults))),
	)
})

// codeRenderer writes a code block so that it can be scrolled by keyboard, and copied without its shell prompts.
type codeRenderer struct{}

// RegisterFuncs implements [renderer.NodeRenderer].
func (codeRenderer) RegisterFuncs(r renderer.NodeRendererFuncRegisterer) {
	r.Register(ast.KindFencedCodeBlock, func(w util.BufWriter, markdown []byte, node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		block := node.(*ast.FencedCodeBlock)
		language := string(block.Language(markdown))
		var code []byte
		for line := range bytes.Lines(block.Lines().Value(markdown)) {
			if command, ok := bytes.CutPrefix(line, []byte("$ ")); ok && language == "console" {
				code, line = append(code, `<span class="prompt">$ </span>`...), command
			}
			code = append(code, util.EscapeHTML(line)...)
		}
		_, err := fmt.Fprintf(w, "<pre data-language=%q tabindex=\"0\"><code>%s</code></pre>\n", language, code)
		return ast.WalkContinue, err
	})
}
