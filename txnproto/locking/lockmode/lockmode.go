// Package lockmode has the modes of multiple-granularity locking, with their compatibility and their conversions.
package lockmode

// Mode is a lock mode.
type Mode uint8

// The modes of Gray, Lorie, Putzolu and Traiger 1976, and the update mode of Gray and Reuter 1993,
// ch. 7.8.
const (
	None Mode = iota // no lock
	IS               // intention shared
	IX               // intention exclusive; on a gap, insert intention
	S                // shared
	SIX              // shared and intention exclusive
	U                // update: shared, and to be upgraded to X
	X                // exclusive
	NumModes
)

var modeNames = [NumModes]string{"-", "IS", "IX", "S", "SIX", "U", "X"}

// String returns the mode's abbreviation.
func (m Mode) String() string { return modeNames[m] }

// compatible is the compatibility matrix. It is symmetric: U and S are compatible whichever was granted first.
var compatible = [NumModes][NumModes]bool{
	None: {None: true, IS: true, IX: true, S: true, SIX: true, U: true, X: true},
	IS:   {None: true, IS: true, IX: true, S: true, SIX: true, U: true},
	IX:   {None: true, IS: true, IX: true},
	S:    {None: true, IS: true, S: true, U: true},
	SIX:  {None: true, IS: true},
	U:    {None: true, IS: true, S: true},
	X:    {None: true},
}

// Compatible reports whether two transactions may hold a and b on the same item.
func Compatible(a, b Mode) bool { return compatible[a][b] }

// conversion is the lock conversion matrix: the weakest mode that is at least as strong as both.
var conversion = [NumModes][NumModes]Mode{
	None: {None, IS, IX, S, SIX, U, X},
	IS:   {IS, IS, IX, S, SIX, U, X},
	IX:   {IX, IX, IX, SIX, SIX, SIX, X},
	S:    {S, S, SIX, S, SIX, U, X},
	SIX:  {SIX, SIX, SIX, SIX, SIX, SIX, X},
	U:    {U, U, SIX, U, SIX, U, X},
	X:    {X, X, X, X, X, X, X},
}

// Join returns the mode to which a holder of a upgrades when it requests b.
func Join(a, b Mode) Mode { return conversion[a][b] }
