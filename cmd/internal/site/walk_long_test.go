//go:build long && unix

package site

import (
	"flag"
	"testing"
)

var walkSeed = flag.Uint64("walk-seed", 2, "the seed of TestAddressRestoresTheScreenAfterLongWalks")

func TestAddressRestoresTheScreenAfterLongWalks(t *testing.T) { walkAll(t, *walkSeed, 50) }
