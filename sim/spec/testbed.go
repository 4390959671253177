//go:build !webcore

package spec

import (
	"fmt"
	"slices"

	"interleave/internal/base/message"
	"interleave/internal/experiment/testbed"
)

// IgnoredTestbedSettings names the macros or XML elements of a loaded testbed configuration that had no effect,
// except for connection details.
func (s *Spec) IgnoredTestbedSettings() []string { return slices.Clone(s.unread) }

// loadTestbed reads data if it is the configuration of another testbed, and reports whether it is.
func (s *Spec) loadTestbed(name string, data []byte) (bool, error) {
	if testbed.Detect(data) == testbed.None {
		return false, nil
	}
	overrides := testbed.Overrides{}
	for _, key := range sortedKeys(s.given) {
		if s.given[key].source == fromTestbed {
			delete(s.given, key) // from an earlier configuration
		} else {
			overrides[key] = s.given[key].values
		}
	}
	config, err := testbed.Read(name, data, overrides)
	if err != nil {
		return true, err
	}
	p := s.parser(fromTestbed)
	for _, setting := range config.Settings {
		if err := p.setKey(setting.Key, setting.Value); err != nil {
			return true, fmt.Errorf("%s: %w", name, err)
		}
	}
	s.unread = config.IgnoredNames
	ignored := fmt.Sprintf("%d of its settings are ignored", config.Ignored)
	switch config.Ignored {
	case 0:
		ignored = "none of its settings is ignored"
	case 1:
		ignored = "1 of its settings is ignored"
	}
	shown := message.Text("the result")
	if s.unread != nil { // The web UI lists them in a note of their own.
		shown = message.Sprintf("%v%v", message.CommandLineOnly("them and "), shown)
	}
	summary := message.Sprintf("%s: read as a %s configuration; %s (%v shows %v)", name, config.Testbed, ignored, message.Option("print-spec"), shown)
	s.notes.addf("%v", summary)
	s.converted = testbed.Origin{Summary: summary.String(), Long: config.Long}
	if config.Long {
		s.notes.addf("%s: the file asks for a long run; %v gives a quicker estimate", name, message.SettingValue("requests", "20000"))
	}
	if config.ManyClients > 0 {
		s.notes.addf("%s: with %v, the default warm-up for %d clients takes long to simulate; add %v, and fewer %v if the result is unstable",
			name, message.Setting("requests"), config.ManyClients, message.SettingValue("warmup", "100ms"), message.Setting("clients"))
	}
	for _, text := range config.Variants {
		s.notes.addf("%s: as in the testbed's code: %s", name, text)
	}
	// A saved spec does not refer to the file, so it keeps the approximations in the setting setup.
	setup := "Converted from a " + config.Testbed + " configuration, with these approximations:"
	for i, m := range config.Approximations {
		s.notes.addf("%s: approximated: %v", name, m)
		setup += fmt.Sprintf(" (%d) %s.", i+1, m.String())
	}
	return true, p.setKey("setup", setup)
}
