// Package changes writes a regress.Report as a summary, text, Markdown or JUnit XML. It makes no decisions:
// all forms show the same findings. The names of JUnit test cases and the types of their failures stay
// the same between releases, because CI systems track them.
package changes
