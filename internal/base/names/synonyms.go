package names

import (
	"slices"
	"strings"
)

// Hint tells a user who wrote a common word for a flag or setting which one to use.
type Hint struct {
	Name    string // the flag or setting
	Example string // a value for it; empty for a boolean flag
	Purpose string // what it does, as an infinitive without "to"
}

// synonyms lists the words of other tools and of textbooks. The first hint of a word is the best.
var synonyms = []struct {
	words string
	hints []Hint
}{
	{"skew zipf zipfian alpha zipf-theta", []Hint{{"theta", "0.9", "set the skew of the zipfian distribution"}}},
	{"contention conflict conflicts hotspot hot", []Hint{
		{"theta", "0.9", "raise the skew of the zipfian distribution"}, {"keys", "100", "use fewer rows"}, {"clients", "64", "add clients"},
	}},
	{"threads thread terminals users concurrency connections sessions workers", []Hint{
		{"clients", "32", "set the number of simulated clients"}, {"jobs", "4", "use more of this computer's cores"},
	}},
	{"plot plots graph graphs chart pdf png", []Hint{
		{"figures", "DIR", "write charts as PDF and SVG"}, {"html", "FILE", "write a report with charts"},
	}},
	{"output outdir output-dir save results report", []Hint{
		{"out", "DIR", "save the results in a directory"}, {"format", "json", "choose what is printed"},
	}},
	{"csv excel", []Hint{{"format", "csv", "print CSV"}, {"out", "DIR", "save the results in a directory"}}},
	{"json", []Hint{{"format", "json", "print JSON"}}},
	{"algorithm algorithms algo cc scheduler isolation", []Hint{{"protocol", "2pl,si", "choose the protocols"}}},
	{"benchmark bench", []Hint{{"workload", "tpcc", "choose the benchmark"}}},
	{"rows records items db-size table-size", []Hint{{"keys", "1000", "set the number of rows"}}},
	{"txns transactions", []Hint{{"requests", "5000", "set how many transactions are measured"}}},
	{"runs seeds repeat repetitions trials iterations", []Hint{{"seed", "1..5", "repeat each run on five seeds"}}},
	{"time seconds", []Hint{{"duration", "10s", "set the virtual time of a run"}}},
	{"partitions", []Hint{{"shards", "8", "set the number of partitions"}}},
	{"servers sites machines", []Hint{{"nodes", "5", "set the number of servers"}}},
	{"assert holds", []Hint{{"invariant", "QUERY", "check the tables after a run of SQL"}}},
	{"remedies cures", []Hint{{"fixes", "", "compare the standard fixes for an anomaly of SQL"}}},
	{"latency rtt delay", []Hint{{"network", "2ms", "set the network's latency"}, {"metric", "p99", "rank by latency"}}},
	{"read-ratio write-ratio writes", []Hint{{"read", "0.9 --update 0.1", "set the fractions of reads and writes"}}},
	{"metric objective", []Hint{{"minimize", "p99", "search for the lowest value of a metric"}, {"maximize", "throughput", "search for the highest"}}},
	{"config", []Hint{{"spec", "FILE", "read settings from a file"}}},
	{"verbose", []Hint{{"details", "", "show all metrics"}}},
}

// Hints returns the hints for a word that is not a known name. It omits those whose name is not among known.
func Hints(word string, known []string) []Hint {
	word = strings.ReplaceAll(strings.ToLower(word), "_", "-")
	for _, s := range synonyms {
		if slices.Contains(strings.Fields(s.words), word) {
			return slices.DeleteFunc(slices.Clone(s.hints), func(h Hint) bool { return !slices.Contains(known, h.Name) })
		}
	}
	return nil
}
