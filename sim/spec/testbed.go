//go:build !webcore

package spec

import (
	"fmt"
	"maps"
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
	// order: each setting of an earlier configuration is deleted independently
	maps.DeleteFunc(s.given, func(_ string, a assignment) bool { return a.source == fromTestbed })
	changing := withoutRestated(s.given, func(flags assignments) []Run {
		trial := &Spec{Files: s.Files, MaxRuns: s.MaxRuns, given: flags, overrides: overrides{}}
		if _, err := trial.convert(name, data, flags); err != nil {
			return nil
		}
		runs, _ := trial.Expand() // The other flags may resolve an error.
		return runs
	})
	config, err := s.convert(name, data, changing)
	if err != nil {
		return true, err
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
	return true, s.parser(fromTestbed).setKey("setup", setup)
}

// convert adds the settings of a configuration that s lacks. changing are the flags that override the file.
func (s *Spec) convert(name string, data []byte, changing assignments) (*testbed.Config, error) {
	overrides := testbed.Overrides{}
	for _, key := range sortedKeys(s.given) {
		overrides[key] = changing[key].values
	}
	config, err := testbed.Read(name, data, overrides)
	if err != nil {
		return nil, err
	}
	p := s.parser(fromTestbed)
	for _, setting := range config.Settings {
		if s.given[setting.Key].source > fromTestbed {
			continue // a flag restates it
		}
		if err := p.setKey(setting.Key, setting.Value); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return config, nil
}
