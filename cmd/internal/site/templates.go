package site

import (
	"bytes"
	"embed"
	"html/template"
	"sync"
)

//go:embed templates
var templateFiles embed.FS

var templates = sync.OnceValue(func() *template.Template {
	return template.Must(template.ParseFS(templateFiles, "templates/*.html"))
})

// frame is the data of templates/header.html, which all pages share.
type frame struct {
	Version  string
	InManual bool
}

// indexPage is the data of templates/index.html.
type indexPage struct {
	frame
	Catalog   *catalog
	Checksums map[string]uint32 // is nil under simulate serve
}

// execute fills in a file of the folder templates.
func execute(name string, data any) ([]byte, error) {
	var page bytes.Buffer
	err := templates().ExecuteTemplate(&page, name, data)
	return page.Bytes(), err
}
