package live

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"interleave/reports"
)

// A condition is one part of an exercise's goal: a number of a result, by its name in
// the JSON output, against a bound.
type condition struct {
	name, relation string
	bound          float64
}

// relations are the longest first, so that >= is not read as >.
var relations = []string{">=", "<=", ">", "<", "="}

// parseGoal reads conditions such as throughput>=400,starved_count=0.
func parseGoal(text string) ([]condition, error) {
	var all []condition
	for _, part := range strings.Split(text, ",") {
		c, ok := parseCondition(strings.TrimSpace(part))
		if !ok {
			return nil, fmt.Errorf("goal: %q is not allowed: want conditions on numeric metrics, such as throughput>=400,starved_count=0 (see: simulate list metrics)", part)
		}
		all = append(all, c)
	}
	return all, nil
}

func parseCondition(text string) (condition, bool) {
	for _, relation := range relations {
		name, bound, found := strings.Cut(text, relation)
		if !found {
			continue
		}
		name = strings.TrimSpace(name)
		x, err := strconv.ParseFloat(strings.TrimSpace(bound), 64)
		_, known := numbers(&reports.Result{})[name]
		return condition{name, relation, x}, err == nil && known
	}
	return condition{}, false
}

// met reports whether a result fulfils all conditions.
func met(goal []condition, r *reports.Result) bool {
	values := numbers(r)
	for _, c := range goal {
		x := values[c.name]
		var holds bool
		switch c.relation {
		case ">=":
			holds = x >= c.bound
		case "<=":
			holds = x <= c.bound
		case ">":
			holds = x > c.bound
		case "<":
			holds = x < c.bound
		case "=":
			holds = x == c.bound
		}
		if !holds {
			return false
		}
	}
	return true
}

// numbers are the figures of a result that are single numbers.
func numbers(r *reports.Result) map[string]float64 {
	text, err := json.Marshal(r)
	if err != nil {
		return nil
	}
	var all map[string]any
	if err := json.Unmarshal(text, &all); err != nil {
		return nil
	}
	values := map[string]float64{}
	for name, v := range all { // order: into a map
		if x, ok := v.(float64); ok {
			values[name] = x
		}
	}
	return values
}
