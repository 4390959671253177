//go:build slow

package calibrate

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestMutatedTables(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pieces := strings.Split(`, ; " . - e % 0 9 µ # | ( _ms = ..`+" \n \t \x00 \xff", " ")
	for range 400 {
		text := tableCases[random.IntN(len(tableCases))].text
		for range 1 + random.IntN(3) {
			at := random.IntN(len(text) + 1)
			text = text[:at] + pieces[random.IntN(len(pieces))] + text[min(at+random.IntN(3), len(text)):]
		}
		checkTable(t, text)
	}
}
