// Package labreport has the typed results of a lab. Package labs produces them, and both the command line and the web
// UI render them.
package labreport

// Report is what a lab shows once all its cases have run.
type Report struct {
	// Answer is the index of the prediction's answer that holds, and Verdict is its sentence. They are nil and empty
	// unless exactly one answer holds.
	Answer  *int    `json:"answer"`
	Verdict string  `json:"verdict"`
	Tables  []Table `json:"tables"`
	// Notes report runs that did not end normally, and what the simulator does not model.
	Notes       []string `json:"notes"`
	Explanation []string `json:"explanation"` // paragraphs
	// Provenance says where any measured values come from.
	Provenance string `json:"provenance"`
}

// Tone is the role of a text, which determines its colour.
type Tone string

// The tones. The zero value is neutral.
const (
	Good  Tone = "good"
	Bad   Tone = "bad"
	Waits Tone = "waits"
)

// Table is a table of results.
type Table struct {
	Title string   `json:"title"`
	Heads []string `json:"heads"`
	// The first Names columns identify a row, and the last Prose columns have text. Those in between have numbers.
	Names int      `json:"names"`
	Prose int      `json:"prose"`
	Rows  [][]Cell `json:"rows"`
}

// Cell is one value of a Table.
type Cell struct {
	// Text may have several lines. A name is empty if it repeats the one above.
	Text string `json:"text"`
	Tone Tone   `json:"tone,omitempty"`
	// Decisive is set if the verdict depends on the value.
	Decisive bool `json:"decisive,omitempty"`
}

// Case is one case of a lab under one variant. Before it has run, it has only its inputs.
type Case struct {
	Name     string    `json:"name"`
	Variant  string    `json:"variant"`
	Protocol string    `json:"protocol"`
	Params   []Setting `json:"params"`
	Kind     Kind      `json:"kind"`
	// Asked is set if an answer of the lab's prediction depends on the case.
	Asked bool `json:"-"`

	// Source is the text of SQL sessions or of a schedule, as simulate schedule reads it.
	Source string `json:"-"`
	// Setup has the statements that precede SQL sessions.
	Setup []string `json:"setup"`
	// Sessions names the sessions, or the transactions of a schedule. Steps is empty if they run in several orders.
	Sessions []string `json:"sessions"`
	Steps    []Step   `json:"steps"`

	// Settings and Scripts are the inputs of a Simulation.
	Settings []Setting `json:"settings"`
	Scripts  []Script  `json:"scripts"`

	// Summary has the final state of SQL sessions, or the counts of a Simulation.
	Summary string `json:"summary"`
}

// Kind says what a case runs.
type Kind string

// The kinds of cases.
const (
	Sessions   Kind = "sessions"
	Schedule   Kind = "schedule"
	Simulation Kind = "simulation"
)

// Step is a statement or an operation, or the end of its wait.
type Step struct {
	Session int    `json:"session"` // an index of Case.Sessions
	Text    string `json:"text"`
	Result  string `json:"result"`
	Tone    Tone   `json:"tone,omitempty"`
}

// Setting is a setting of a simulation, or a parameter of a protocol.
type Setting struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	// Shared is set if the value comes from the lab, rather than from the case.
	Shared bool `json:"shared,omitempty"`
}

// Script is an SQL file of a simulation.
type Script struct {
	Name string `json:"name"`
	Text string `json:"text"`
}
