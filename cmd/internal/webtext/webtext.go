// Package webtext renders the simulator's messages for the web UI, which has no flags.
package webtext

import "interleave/internal/base/message"

// Browser is the web UI's renderer. It names a setting or an option by its label in the forms, in quotation marks.
var Browser message.Renderer = render

func render(p message.Part) string {
	switch {
	case !p.ShownBy(message.Browser):
		return ""
	case p.Kind != message.KindSetting && p.Kind != message.KindOption:
		return p.Text
	case p.Value == "":
		return "“" + SettingLabel(p.Text) + "”"
	case p.Value == "0": // The user must type the number, not its meaning.
		return "“" + SettingLabel(p.Text) + ": 0”"
	default:
		return "“" + SettingLabel(p.Text) + ": " + SettingValue(p.Text, p.Value) + "”"
	}
}

// Error returns the text of an error for the page.
func Error(err error) string { return Browser.Render(message.Of(err)) }
