package draw

// Markers is the number of distinct values that Mark returns. It is coprime with Colours.
//
// Deprecated: Use [Shapes] with [Marker].
const Markers = 7

// Dash returns the dash class of the i-th protocol's line. With Mark, it distinguishes 28 protocols in greyscale.
//
// Deprecated: Use [LineStyle], which has more patterns.
func Dash(i int) string {
	const dashes = 4
	return LineStyle((i%Markers + i/Markers + i/(Colours*Markers)) % dashes)
}

// Mark returns the i-th protocol's marker, centred on a point.
//
// Deprecated: Use [Marker], which has more shapes.
func Mark(i int, x, y float64) Path { return Marker(i%Markers, x, y, 1) }
