package rng

import "time"

// These values must be bit-identical on every processor.

const (
	goldenStream0    = 0xa4f46c9042afcd63
	goldenStream1    = 0xfa7606f8050350e1
	goldenStream2    = 0x1eb1e5851150a60c
	goldenLn         = 0xbff34378fcbda721 // -1.2039728043259361
	goldenLn1p       = 0x3ee4f8aea9ae7317 // 9.999950000333332e-06
	goldenExp        = 0x3f99511fc6871044 // 0.024723526470339388
	goldenExpm1      = 0x3f84952e9791133f // 0.010050167084168058
	goldenNormalMid  = 0xbfe5956b87528a46 // -0.6744897501960814
	goldenNormalTail = 0xc00715c7c1c88ca2 // -2.885634912426739
	goldenNormalFar  = 0xc020072d19333a0c // -8.014015948775544
)

var goldenDists = map[string][]time.Duration{
	"exp:1ms":                   {602075, 38666, 6243537, 124953, 274561, 252197},
	"lognormal:1ms,0.5":         {941865, 411631, 4236077, 552178, 702577, 683039},
	"lognormal:250µs,0":         {250000, 250000, 250000, 250000, 250000, 250000},
	"uniform:1ms,3ms":           {1904652, 1075856, 2996115, 1234924, 1480188, 1445816},
	"uniform:5ns,5ns":           {5, 5, 5, 5, 5, 5},
	"empirical:1ms":             {1000000, 1000000, 1000000, 1000000, 1000000, 1000000},
	"empirical:1ms*2,2ms,9ms*7": {9000000, 1000000, 9000000, 1000000, 2000000, 2000000},
}

// Default parameters, 1,000,000,007 keys.
var goldenKeys = map[string][]uint64{
	"exponential":       {26369240, 163311519, 423220314, 7718163, 162690322, 168693672},
	"hotspot":           {42756957, 779911056, 100920614, 180385969, 181184322, 899178980},
	"latest":            {974950207, 999953811, 58170958, 960010263, 1000000006, 953352352},
	"moving-hotspot":    {30640803, 158882979, 114130322, 165368362, 37482664, 63733943},
	"scrambled-zipfian": {643398606, 333578576, 206396622, 305881986, 890888051, 380937084},
	"uniform":           {650047814, 362291602, 248399117, 539406219, 342463469, 870260814},
	"zipfian":           {54, 3769214, 23293972, 308, 1685607, 4},
}
