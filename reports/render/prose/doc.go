// Package prose has the formatting that the text reports share: wrapping, lists, and numbers in cells.
//
// Names in sentences are in backquotes, which the terminal omits and the HTML report shows as code. A
// block is a string of whole lines, or "" if there is nothing to show. [Sections] joins blocks.
package prose
