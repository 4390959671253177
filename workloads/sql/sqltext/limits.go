package sqltext

import "fmt"

// MaxBytes limits the bytes of all SQL files of one spec.
const MaxBytes = 16 << 20

// These bound the size and the depth of a syntax tree, which is compiled recursively.
const (
	maxTokens           = 4_000_000 // tokens in a statement
	maxExpressionTokens = 20_000    // tokens in an expression, including those of the expressions that enclose it
	maxNesting          = 1000      // levels of nested parentheses
)

// CheckSize refuses a statement or an expression that is too large to parse.
func CheckSize(text string) error {
	if len(text) <= maxNesting {
		return nil
	}
	total, length := 0, 0
	opened := []int{0} // the value of length at each open bracket
	for _, t := range Tokens(text) {
		if t.Blank() {
			continue
		}
		total++
		length++
		switch last := len(opened) - 1; t.Text {
		case "(", "[":
			opened = append(opened, length)
		case ")", "]":
			opened = opened[:max(last, 1)]
		case ",":
			length = opened[last]
		}
		switch {
		case len(opened)-1 > maxNesting:
			return fmt.Errorf("parentheses nested deeper than the limit of %d", maxNesting)
		case length > maxExpressionTokens:
			return fmt.Errorf("expression longer than the limit of %d tokens", maxExpressionTokens)
		case total > maxTokens:
			return fmt.Errorf("statement longer than the limit of %d tokens", maxTokens)
		}
	}
	return nil
}
