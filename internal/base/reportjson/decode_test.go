package reportjson

import (
	"net/netip"
	"testing"
	"time"
)

type sample struct {
	Rate    float64            `json:"rate"`
	Count   uint64             `json:"count"`
	Wait    time.Duration      `json:"wait_ns"`
	Name    string             `json:"name"`
	Passed  bool               `json:"passed"`
	Address netip.Addr         `json:"address"`
	Half    *float64           `json:"half"`
	Values  []float64          `json:"values"`
	Shares  map[string]float64 `json:"shares"`
	Latency struct{ P99 int }  `json:"latency"`
}

func TestDecodeNamesTheFieldTheValueAndWhatIsAllowed(t *testing.T) {
	for text, want := range map[string]string{
		`{"rate": null}`:                     "rate: unexpected null: want a number",
		`{"wait_ns": null}`:                  "wait_ns: unexpected null: want a whole number",
		`{"passed": null}`:                   "passed: unexpected null: want true or false",
		`{"name": null}`:                     "name: unexpected null: want a string",
		`{"latency": null}`:                  "latency: unexpected null: want an object",
		`{"latency": {"p99": null}}`:         "latency.p99: unexpected null: want a whole number",
		`{"values": [1, null]}`:              "values.1: unexpected null: want a number",
		`{"shares": {"a": null}}`:            "shares.a: unexpected null: want a number",
		`{"rate": "5"}`:                      "rate: unexpected string: want a number",
		`{"half": "5"}`:                      "half: unexpected string: want a number",
		`{"count": 1.5}`:                     "count: unexpected number 1.5: want a whole number of at least 0",
		`{"count": -1}`:                      "count: unexpected number -1: want a whole number of at least 0",
		`{"rate": 1e999}`:                    "rate: the number 1e999 is out of range",
		`{"values": 3}`:                      "values: unexpected number: want an array",
		`{"address": 3}`:                     "address: unexpected number: want a string",
		`{"address": "x"}`:                   `address: ParseAddr("x"): unable to parse IP`,
		`[]`:                                 "unexpected array: want an object",
		`{"rate": 1, "rate": 2}`:             "rate: the field is given twice",
		`{"rate": 1, "Rate": 2}`:             "Rate: the field is given twice",
		`{"other": {"\u001b":1,"\u001b":2}}`: `other.\x1b: the field is given twice`,
		"{\n\"rate\": 1,\n\"count\": NaN}":   "line 3: invalid JSON: invalid character 'N' at start of value",
		`{"rate": 1`:                         "invalid JSON: the text is truncated",
	} {
		if err := Decode([]byte(text), &sample{}); err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}

func TestDecodeAcceptsWhatMarshalWrites(t *testing.T) {
	var s sample
	err := Decode([]byte(`{"rate": 2.5, "wait_ns": 1000, "half": null, "values": null, "shares": null, "unknown": null}`), &s)
	if err != nil || s.Rate != 2.5 || s.Wait != time.Microsecond || s.Half != nil {
		t.Errorf("got %+v, %v", s, err)
	}
}

func TestCheckMagnitudes(t *testing.T) {
	for text, ok := range map[string]bool{`{"a": [0, -1e100, 1e-100, "1e200"]}`: true, `{"a": [1e101]}`: false, `[-1e-101]`: false, `[1e999]`: false} {
		if err := CheckMagnitudes([]byte(text)); (err == nil) != ok {
			t.Errorf("%s: %v", text, err)
		}
	}
}
