package expr

import "interleave/workloads/sql/internal/value"

// Semantics describes how a dialect types and evaluates expressions. Compilation follows the dialect of the
// schema, and evaluation that of the session.
type Semantics struct {
	// NumericBooleans makes a boolean usable as 0 or 1, and any nonzero number true.
	NumericBooleans bool
	// PrintsBooleansAsIntegers makes concat write 1 and 0 in place of t and f.
	PrintsBooleansAsIntegers bool
	// NullsSortFirst makes null the smallest value in a sort. Otherwise it is the largest.
	NullsSortFirst bool
	// DynamicTyping lets each value in a column of VALUES or UNION keep its own type.
	DynamicTyping bool
	// RefusesShorteningCasts refuses a cast to char(n) or varchar(n) that would shorten its value.
	RefusesShorteningCasts bool
	// StringToNumber converts s for a comparison with the number other. f may be nil. If the function is nil,
	// such comparisons are rejected.
	StringToNumber func(f *Frame, s string, other value.Value) value.Value

	// SizedIntegers applies PostgreSQL's result types to integer arithmetic: 32-bit operands overflow at
	// 32 bits, and floor, ceil, round and sum(bigint) do not return integers.
	SizedIntegers bool
	// RoundsIntegersAsNumeric makes round(integer, places) return a decimal.
	RoundsIntegersAsNumeric bool
	// DecimalDivision makes / and AVG return decimals with guard digits, and division by zero null.
	DecimalDivision bool
	// PadsDecimals gives the result of CASE, COALESCE or UNION the scale of its widest branch.
	PadsDecimals bool

	// Fold implements the case-insensitive collation.
	Fold value.Folder
	// DerivesCollations gives a computed string the collation of its operands, and a literal the
	// case-insensitive default. Otherwise only columns have a collation.
	DerivesCollations bool
	// LikeIgnoresCase makes LIKE ignore the case of ASCII letters, whatever the collation.
	LikeIgnoresCase bool
	// LikeLacksEscapes makes a backslash an ordinary character in a LIKE pattern.
	LikeLacksEscapes bool
	// LengthInBytes makes length count bytes instead of characters.
	LengthInBytes bool
	// StrictConcat makes concat return null if any argument is null. StrictExtremes does the same for greatest and
	// least.
	StrictConcat, StrictExtremes bool

	// TextTimes means that there are no date or time types. Such values are text, kept as written.
	TextTimes bool
	// TransactionClock makes now() return the start time of the transaction, not of the statement.
	TransactionClock bool
	// ZonedClock gives now() a time zone and rounds it, by default to microseconds. Otherwise it is
	// truncated, by default to seconds.
	ZonedClock bool
	// IntervalArithmeticOnly limits date arithmetic to adding or subtracting an INTERVAL. A string literal
	// then counts as a date or timestamp, and a date plus whole days is a date.
	IntervalArithmeticOnly bool
	// ComparesDatesAsTimestamps means that the server does not truncate a string to compare it with a
	// date. The simulator would, so it refuses a string with a time of day.
	ComparesDatesAsTimestamps bool
}

// ServerRules describes how evaluation depends on the server product, where a dialect has several.
type ServerRules struct {
	// DropsGuardDigits rounds the result of / to its displayed scale at once.
	DropsGuardDigits bool
	// ComparesGuardDigits includes the guard digits of a quotient in comparisons.
	ComparesGuardDigits bool
	// UnpaddedBranches pads the result of IF or CASE only when it is an operand of arithmetic.
	UnpaddedBranches bool
	// RoundKeepsScale prevents round(x, places) from adding decimal places.
	RoundKeepsScale bool
	// StrictDeletes applies strict mode (see Env.StrictMode) to DELETE, as to other writes.
	StrictDeletes bool
	// ComparesStringsAsDoubles compares a string with an integer in double precision, not exactly.
	ComparesStringsAsDoubles bool
	// DefaultsToUTF8 means that a column without a collation is encoded in UTF-8.
	DefaultsToUTF8 bool
}
