package cli

import (
	"io"

	"interleave/sim/spec"
)

func (s source) studyReference(w io.Writer) {
	var rows [][]string
	for _, name := range spec.Experiments() {
		study := spec.New()
		if err := study.Load(name, spec.Experiment(name)); err != nil {
			s.t.Fatal(err)
		}
		rows = append(rows, []string{markdownCode(name), markdown(study.Get("question")), markdown(study.Get("source"))})
	}
	table(w, "Study, Question, Source", rows)
}
