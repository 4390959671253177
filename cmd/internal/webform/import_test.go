package webform

import (
	"strings"
	"testing"

	"interleave/cmd/internal/webtext"
)

func TestImport(t *testing.T) {
	const table = "zone,a,b\na,1,80\nb,80,1\n"
	dbx1000 := func(algorithm string) string {
		return "#define THREAD_CNT 4\n#define WORKLOAD YCSB\n#define CC_ALG " + algorithm + "\n"
	}
	for _, c := range []struct {
		files []string // names and contents
		want  string   // in the link, the notes or the error
	}{
		{[]string{"s.yaml", "protocol: [to, occ]\nclients: 8"}, "protocol=to,occ&clients=8"},
		{[]string{"lan", table}, "protocol=si&network=rtt:a=1%2F80%3Bb=80%2F1"},
		{[]string{"rtt.csv", table, "s.yaml", "protocol: to\nnetwork: data/rtt.csv"}, "protocol=to&network=rtt:a=1"},
		{[]string{"s.yaml", "network: rtt.csv"}, "rtt.csv was not uploaded"},
		{[]string{"s.yaml", "clients: many"}, `s.yaml:1:10: “Clients”: "many" is not allowed`},
		{[]string{"rtt.csv", "zone,a,b\na,1,-8\nb,80,1"}, "as a latency table: "},
		{[]string{"s.yaml", "# clients: 8\n"}, "s.yaml has no settings"},
		{[]string{"two.md", table + "\n" + table}, "select another with “Table number” or “Regions to keep”"},
		{[]string{"s.yaml", "nodes: 7"}, "machines=7"},
		{[]string{"pasted.txt", dbx1000("SILO")}, "protocol=silo&"},
		{[]string{"pasted.txt", dbx1000("SILO")}, "(“All settings” shows the result)"},
		{[]string{"pasted.txt", dbx1000("SILO") + "#define COLOR 1\n"}, "(“All settings” shows the result)"},
		{[]string{"pasted.txt", dbx1000("SILO") + "#define COLOR 1\n"}, "ignored: COLOR"},
		{[]string{"pasted.txt", dbx1000("OTHER")}, "do not override a file"},
		{[]string{"s.yaml", "sql: t.sql", "t.sql", "select 1;"}, "pass it to simulate run"},
	} {
		q := importParams{Link: "protocol=si&network=lan&digest=00"}
		for i := 0; i < len(c.files); i += 2 {
			q.Files = append(q.Files, upload{c.files[i], []byte(c.files[i+1])})
		}
		var shown string
		if got, err := importFiles(t.Context(), q, nil); err != nil {
			shown = webtext.Error(err)
		} else {
			shown = got.Link + strings.Join(got.Notes, " ")
		}
		if !strings.Contains(shown, c.want) {
			t.Errorf("%q: got %q, want %q", c.files, shown, c.want)
		}
	}
}

func TestSpecThatNamesAMissingFile(t *testing.T) {
	for setting, name := range map[string]string{"network": "rtt.csv", "sql": "t.sql"} { // order: each is tried alone
		_, err := importFiles(t.Context(), importParams{Files: uploads{{"s.yaml", []byte(setting + ": " + name)}}}, nil)
		if err == nil || strings.Count(err.Error(), name) != 1 || !strings.HasSuffix(err.Error(), "pass SQL files to simulate run") {
			t.Errorf("%s: got %v, want one refusal that names the file once", setting, err)
		}
	}
}
