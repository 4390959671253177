// Package webform describes the settings for the forms of the web UI.
//
// A form has no state but a link, which it edits without waiting for the simulator. The [Catalog] therefore has all that
// an edit needs as data: the controls, the suggested values, and the rules that keep related settings consistent. It is
// derived from the table of settings in package spec. Once the simulator has loaded, a [Description] of the link adds
// the defaults that depend on other settings, the number of runs, and any error.
package webform
