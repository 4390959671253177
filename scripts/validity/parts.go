package main

import (
	"fmt"
	"os"
	"regexp"
	"strings"
)

const (
	pageFile     = "docs/evidence/validation.md"
	appendixFile = "docs/evidence/tables.md"
)

// A part is the generated text between two HTML comments of a page, the first of which has its name. Each mode of the
// program replaces only its own parts, because measuring all of them takes hours. The rest of a page is edited in
// place.
type part struct{ file, name string }

var (
	realSystemsPart  = part{pageFile, "real systems"}
	failoverPart     = part{pageFile, "failover"}
	saturationPart   = part{pageFile, "saturation"}
	starvationPart   = part{pageFile, "starvation"}
	geoPart          = part{pageFile, "geo-replication"}
	leaderlessPart   = part{pageFile, "leaderless commit"}
	claimCountPart   = part{pageFile, "number of expectations"}
	rankingCountPart = part{pageFile, "number of explanations"}
	coveragePart     = part{pageFile, "coverage"}
	missesPart       = part{appendixFile, "largest errors"}
	claimsPart       = part{appendixFile, "expectations"}
	refutationsPart  = part{appendixFile, "false explanations"}
)

// find returns the bounds of the part's text in page.
func (p part) find(page string) (from, to int, err error) {
	marked := regexp.MustCompile(`(?s)<!-- Generated part "` + p.name + `": [^\n]*-->\n\n(.*?)\n\n<!-- End of the generated part -->`)
	at := marked.FindStringSubmatchIndex(page)
	if at == nil {
		return 0, 0, fmt.Errorf("%s has no generated part %q", p.file, p.name)
	}
	return at[2], at[3], nil
}

// write replaces the part's text in its file.
func (p part) write(text string) error {
	content, err := os.ReadFile(p.file)
	if err != nil {
		return err
	}
	page := string(content)
	from, to, err := p.find(page)
	if err != nil {
		return err
	}
	return os.WriteFile(p.file, []byte(page[:from]+strings.TrimSpace(text)+page[to:]), 0o666)
}
