package result

import (
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"

	"interleave/reports/analysis/outcome"
)

// jsonResult has the fields of Result without its methods.
type jsonResult Result

// These types give the flags their positions among the JSON fields of a Result, whose methods of the same names hide
// them. They have values only while a result is being encoded or decoded.
type (
	overloadedJSON struct {
		Overloaded bool `json:"overloaded" former:"absent"`
	}
	steadinessJSON struct {
		Unsteady string `json:"unsteady,omitempty"`
		Unstable bool   `json:"unstable" former:"absent"`
	}
)

// MarshalJSON adds the flags that follow from the outcome.
func (r Result) MarshalJSON() ([]byte, error) {
	f := r.flags()
	r.overloadedJSON, r.steadinessJSON = overloadedJSON{f.Overloaded}, steadinessJSON{f.Unsteady, f.Unstable}
	return json.Marshal((*jsonResult)(&r))
}

// UnmarshalJSONFrom replaces r by a result of any release, in the current form. Every reader of results passes through it.
func (r *Result) UnmarshalJSONFrom(d *jsontext.Decoder) error {
	var stored jsonResult
	if err := jsonv2.UnmarshalDecode(d, &stored); err != nil {
		return err
	}
	stored.evidence.Stated = &outcome.Flags{Unsteady: stored.Unsteady, Unstable: stored.Unstable, Overloaded: stored.Overloaded}
	stored.overloadedJSON, stored.steadinessJSON = overloadedJSON{}, steadinessJSON{}
	*r = Result(stored)
	r.migrate()
	return nil
}
