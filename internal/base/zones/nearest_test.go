package zones

import (
	"slices"
	"testing"
	"time"
)

// onALine puts zone i at 10 × i milliseconds.
func onALine(a, b int) time.Duration { return time.Duration(max(a-b, b-a)) * 10 * time.Millisecond }

func TestNearest(t *testing.T) {
	for name, c := range map[string]struct {
		candidates []int
		role       Role
		want       []int
	}{
		"one caller":                {[]int{0, 3, 4}, Role{Callers: []int{2}}, []int{3}},
		"ties keep their order":     {[]int{3, 0, 1}, Role{Callers: []int{2}}, []int{3, 1}},
		"the median of the callers": {[]int{0, 1, 2, 3, 4}, Role{Callers: []int{0, 1, 4}}, []int{1}},
		"weights":                   {[]int{0, 1, 2, 3, 4}, Role{Callers: []int{0, 4, 4}}, []int{4}},
		"callees count for more":    {[]int{0, 1, 2, 3, 4}, Role{Callers: []int{0}, Callees: []int{4}, Calls: 2}, []int{4}},
		"between the callees":       {[]int{0, 1, 2, 3, 4}, Role{Callers: []int{2}, Callees: []int{0, 4}, Calls: 2}, []int{2}},
	} {
		if got := Nearest(c.candidates, func(z int) int { return z }, c.role, onALine); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
	noDelay := func(int, int) time.Duration { return 0 }
	if got := Nearest([]int{0, 1, 2}, func(z int) int { return z }, Role{Callers: []int{1}}, noDelay); !slices.Equal(got, []int{1}) {
		t.Errorf("without delays: got %v, want the caller's own zone", got)
	}
}

func TestServiceZones(t *testing.T) {
	for name, c := range map[string]struct {
		layout Layout
		shards int
		want   []int
	}{
		"clients everywhere":   {Layout{}, 5, []int{2}},
		"clients in one zone":  {Layout{Clients: []int{4}}, 5, []int{4}},
		"weighted clients":     {Layout{Clients: []int{0, 3}, Weighted: []int{3, 0, 3}}, 5, []int{3}},
		"a tie":                {Layout{Clients: []int{4, 3}}, 5, []int{3, 4}},
		"only beside a leader": {Layout{Clients: []int{4}}, 1, []int{0}},
		"given leaders":        {Layout{Leaders: []int{1, 2}}, 5, []int{1}},
	} {
		c.layout.Names, c.layout.Nodes = make([]string, 5), 5
		if got := c.layout.ServiceZones(c.shards, onALine); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestLeadersNearClients(t *testing.T) {
	at := []time.Duration{0, 2, 50, 100, 130} // on a line, in milliseconds; the last zone has no node
	roundTrip := func(a, b int) time.Duration { return (at[a] - at[b]).Abs() * time.Millisecond }
	for _, c := range []struct{ clients, weights, want []int }{
		{[]int{2}, nil, []int{2}},
		{[]int{4}, nil, []int{3}},
		{[]int{1}, nil, []int{1, 0}},
		{[]int{0, 2, 3}, nil, nil},
		{[]int{2, 3}, []int{100, 1}, []int{2}},
		{[]int{2, 3}, []int{1, 2}, []int{3, 2}},
	} {
		l := Layout{Names: make([]string, len(at)), Nodes: 4, Clients: c.clients}
		if c.weights != nil {
			l.Weighted = Apportion(c.clients, c.weights)
		}
		if got := l.NearClients(3, roundTrip); !slices.Equal(got, c.want) {
			t.Errorf("clients in %v with weights %v: leaders in %v, want %v", c.clients, c.weights, got, c.want)
		}
	}
}
