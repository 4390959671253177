//go:build !page

package site

// carried returns the page that this program carries: none.
func carried() (map[string][]byte, error) { return nil, nil }
