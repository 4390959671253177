package draw

import "strconv"

const (
	// Colours is the number of distinct values that Protocol returns.
	Colours = 8
	// Shapes is the number of distinct values that Marker returns, and also of those that LineStyle returns.
	Shapes = 10
)

// ColourNames names the colours of series. The first Colours of them are those of protocols.
var ColourNames = []string{"blue", "orange", "teal", "pink", "olive", "brown", "sky", "grey", "red", "green", "black", "purple"}

// Series returns the class of the colour with the given index in ColourNames.
func Series(i int) string { return "c" + strconv.Itoa(i) }

// Protocol returns the colour class of the i-th protocol.
func Protocol(i int) string { return Series(i % Colours) }

// LineStyle returns the class of the i-th pattern of dashes. The first is a solid line.
func LineStyle(i int) string { return "d" + strconv.Itoa(i%Shapes) }

// markers holds the shape of each marker, as a polygon around the origin. None is a cross, which marks an excluded point.
var markers = [Shapes][][2]float64{
	nil, // circle
	{{-3.5, -3.5}, {3.5, -3.5}, {3.5, 3.5}, {-3.5, 3.5}}, // square
	{{0, -4.5}, {4.5, 3.5}, {-4.5, 3.5}},                 // triangle, pointing up
	{{0, -5}, {5, 0}, {0, 5}, {-5, 0}},                   // diamond
	{{0, 4.5}, {4.5, -3.5}, {-4.5, -3.5}},                // triangle, pointing down
	{ // plus sign
		{-1.5, -4.5},
		{1.5, -4.5},
		{1.5, -1.5},
		{4.5, -1.5},
		{4.5, 1.5},
		{1.5, 1.5},
		{1.5, 4.5},
		{-1.5, 4.5},
		{-1.5, 1.5},
		{-4.5, 1.5},
		{-4.5, -1.5},
		{-1.5, -1.5},
	},
	{ // star
		{0, -5}, {1.1, -1.5}, {4.8, -1.5}, {1.8, 0.6}, {2.9, 4}, {0, 1.9}, {-2.9, 4}, {-1.8, 0.6}, {-4.8, -1.5}, {-1.1, -1.5},
	},
	{{-3.5, -4.5}, {3.5, -4.5}, {-3.5, 4.5}, {3.5, 4.5}}, // hourglass
	{{4.5, 0}, {-3.5, 4.5}, {-3.5, -4.5}},                // triangle, pointing right
	{{-4.5, 0}, {3.5, -4.5}, {3.5, 4.5}},                 // triangle, pointing left
}

// Marker returns the i-th marker, centred on a point. Its size is multiplied by scale.
func Marker(i int, x, y, scale float64) (p Path) {
	corners := markers[i%Shapes]
	if corners == nil {
		p.Circle(x, y, 4*scale)
		return p
	}
	for j, at := range corners {
		if x, y := x+float64(scale*at[0]), y+float64(scale*at[1]); j == 0 {
			p.Move(x, y)
		} else {
			p.Line(x, y)
		}
	}
	p.Close()
	return p
}
