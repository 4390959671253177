package zones

import (
	"fmt"
	"hash/crc32"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Values of the settings leaders and client-zones that name no zone.
const (
	Any = "any"
	All = "all"
)

const (
	// MatrixPrefix begins the text of a matrix.
	MatrixPrefix = "rtt:"
	// MatrixForm is an example of that text, for messages.
	MatrixForm = MatrixPrefix + "east=0.1/60;west=60/0.1"

	// Local is the round trip within a zone if a matrix gives none: that of the presets.
	Local = 90 * time.Microsecond
	// MaxRoundTrip is the upper limit of a round trip in a matrix.
	MaxRoundTrip = 10 * time.Second

	// MaxZones limits the zones of a network.
	MaxZones = 100

	maxNameBytes = 80
)

// Matrix is the round-trip times between zones, in whole microseconds.
type Matrix struct {
	Names      []string
	RoundTrips [][]time.Duration // as measured from the row's zone to the column's
}

// Name returns a zone's name as settings, fault targets and metrics spell it: "US East (Ohio)"
// becomes us-east-ohio. It is "" for a text without letters and digits.
func Name(text string) string {
	words := strings.FieldsFunc(norm.NFC.String(strings.ToLower(text)), func(c rune) bool {
		return !unicode.In(c, unicode.Letter, unicode.Digit, unicode.Mark)
	})
	return strings.Join(words, "-")
}

// String returns the matrix in one line without commas, as ParseMatrix reads it.
func (m Matrix) String() string {
	rows := make([]string, len(m.Names))
	for i, name := range m.Names {
		cells := make([]string, len(m.Names))
		for j, d := range m.RoundTrips[i] {
			cells[j] = strconv.FormatFloat(float64(d.Microseconds())/1000, 'f', -1, 64)
		}
		rows[i] = name + "=" + strings.Join(cells, "/")
	}
	return MatrixPrefix + strings.Join(rows, ";")
}

// IsMatrix reports whether a value of the setting network is meant as a matrix.
func IsMatrix(text string) bool { return strings.HasPrefix(text, MatrixPrefix) }

// Count returns the number of zones in the text of a matrix.
func Count(matrix string) int { return strings.Count(matrix, ";") + 1 }

// Label returns a name for the text of a matrix that fits a heading or an axis: 4-zones-3fa29c.
func Label(matrix string) string {
	return fmt.Sprintf("%d-zones-%06x", Count(matrix), crc32.ChecksumIEEE([]byte(matrix))>>8)
}

// ParseMatrix reads MatrixForm: each zone with its round trips to all zones, in milliseconds.
func ParseMatrix(text string) (Matrix, error) {
	var m Matrix
	var rows [][]string
	for row := range strings.SplitSeq(strings.TrimPrefix(text, MatrixPrefix), ";") {
		name, cells, ok := strings.Cut(row, "=")
		if !ok {
			return Matrix{}, fmt.Errorf("row %q of the matrix has no zone name: want a form such as %s", row, MatrixForm)
		}
		if err := m.AddZone(name); err != nil {
			return Matrix{}, err
		}
		rows = append(rows, strings.Split(cells, "/"))
	}
	for i, row := range rows {
		if len(row) != len(rows) {
			return Matrix{}, fmt.Errorf("row %s has the wrong length: want %d round trips, one for each zone, not %d", m.Names[i], len(rows), len(row))
		}
		m.RoundTrips = append(m.RoundTrips, make([]time.Duration, len(row)))
		for j, cell := range row {
			if err := m.Set(i, j, strings.TrimSpace(cell)); err != nil {
				return Matrix{}, fmt.Errorf("row %s, column %s: %q %w", m.Names[i], m.Names[j], cell, err)
			}
		}
	}
	return m, nil
}

// AddZone appends the zone that text names, without round trips.
func (m *Matrix) AddZone(text string) error {
	switch name := Name(text); {
	case name == "" || len(name) > maxNameBytes:
		return fmt.Errorf("zone name %q is not allowed: want 1 to %d letters or digits", text, maxNameBytes)
	case name == Any || name == All:
		return fmt.Errorf("zone name %q is reserved: want another", text)
	case slices.Contains(m.Names, name):
		return fmt.Errorf("zone %s is repeated: want each zone once", name)
	case len(m.Names) == MaxZones:
		return fmt.Errorf("too many zones: want at most %d", MaxZones)
	default:
		m.Names = append(m.Names, name)
		return nil
	}
}

var decimalNumber = regexp.MustCompile(`^[-+]?(\d+\.?\d*|\.\d+)([eE][-+]?\d+)?$`)

// Set stores a number of milliseconds. An error is a predicate of the cell. Zero is refused between
// zones, since spreadsheets fill the unused half of a matrix with it.
func (m *Matrix) Set(from, to int, number string) error {
	const want = "want a round-trip time in milliseconds, from 0.001 to 10000"
	ms, _ := strconv.ParseFloat(number, 64) // infinite if out of range
	us := math.Round(ms * 1000)
	switch {
	case !decimalNumber.MatchString(number):
		return fmt.Errorf("is not a number: %s", want)
	case ms < 0:
		return fmt.Errorf("is negative: %s", want)
	case ms == 0 && from == to:
		m.RoundTrips[from][to] = Local
	case us < 1 || us > float64(MaxRoundTrip/time.Microsecond):
		return fmt.Errorf("is out of range: %s", want)
	default:
		m.RoundTrips[from][to] = time.Duration(us) * time.Microsecond
	}
	return nil
}
