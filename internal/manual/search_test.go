package manual

import (
	"os"
	"testing"
)

func TestSearchPutsTheConceptFirst(t *testing.T) {
	m, err := Render(os.DirFS("../.."))
	if err != nil {
		t.Fatal(err)
	}
	search := m.NewSearch()
	for query, want := range map[string]string{
		"how is starvation defined": "Results: Starvation",
		"starving":                  "Results: Starvation",
		"deadlock":                  "Glossary: Deadlock",
		"what is goodput?":          "Glossary: Goodput",
		"confidence interval":       "Statistics: Confidence intervals",
	} {
		found := search.Find(query, 3)
		if len(found) == 0 || found[0].Page+": "+found[0].Heading != want {
			t.Errorf("%q finds %.40q, want %s first", query, found, want)
		}
	}
}
