//go:build page

package site

import "embed"

// The folder is made before the program is built:
//
//	go run ./cmd/simulate serve --out cmd/internal/site/built
//	go build -tags page ./cmd/simulate
//
//go:embed built
var built embed.FS

// carried returns the page that this program carries.
func carried() (map[string][]byte, error) { return read(built, "built") }
