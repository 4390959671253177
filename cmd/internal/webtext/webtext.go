// Package webtext renders the simulator's messages for the web UI, which has no flags.
package webtext

import "interleave/internal/base/message"

// Browser is the web UI's renderer. It names a setting by its label under More settings, in quotation marks.
var Browser message.Renderer = render

// optionLabels has the controls of the page that correspond to options of the command line. An option without one is
// shown as its flag.
var optionLabels = map[string]string{"budget": "budget", "print-spec": "More settings"}

func render(p message.Part) string {
	switch {
	case !p.ShownBy(message.Browser):
		return ""
	case p.Kind == message.KindSetting && p.Value == "":
		return "“" + p.Text + "”"
	case p.Kind == message.KindSetting:
		return "“" + p.Text + "” " + p.Value
	case p.Kind == message.KindOption && optionLabels[p.Text] != "":
		return optionLabels[p.Text]
	case p.Kind == message.KindOption:
		return message.OptionValue(p.Text, p.Value).String()
	default:
		return p.Text
	}
}

// Error returns the text of an error for the page.
func Error(err error) string { return Browser.Render(message.Of(err)) }
