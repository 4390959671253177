// Package changes writes a regress.Report as text, Markdown or JUnit XML. It makes no decisions: all
// three forms show the same findings. The names of JUnit test cases and the types of their failures stay
// the same between releases, because CI systems track them.
package changes
