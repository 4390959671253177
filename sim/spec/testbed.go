package spec

import (
	"errors"
	"fmt"
	"maps"

	"interleave/internal/base/message"
	"interleave/sim/spec/testbed"
)

// loadTestbed reads data if it is the configuration of another testbed, and reports whether it is.
func (s *Spec) loadTestbed(name string, data []byte) (bool, error) {
	if testbed.Detect(data) == testbed.None {
		return false, nil
	}
	file, err := testbed.Open(name, data)
	if err != nil {
		return true, err
	}
	return true, s.LoadTestbed(file)
}

// LoadTestbed is Load for a testbed's configuration that has been opened, and possibly edited.
//
// The file is converted for each combination of the swept values, as if that were the only one. What the conversions
// agree on becomes ordinary settings, and the rest becomes conditional ones.
func (s *Spec) LoadTestbed(file *testbed.File) error {
	// order: each setting of an earlier configuration is deleted independently
	maps.DeleteFunc(s.given, func(_ string, a assignment) bool { return a.source == fromTestbed })
	cells, err := s.testbedCells(file)
	if err != nil {
		return err
	}
	var config testbed.Config
	trials := map[string][]Run{}
	for _, c := range cells {
		if err := s.convertCell(file, c, trials); err != nil {
			return err
		}
		config.Merge(c.config)
		c.config = nil // It can be as large as the file.
	}
	if len(cells) == 1 { // Expand resolves the conflicts.
		maps.Copy(s.given, cells[0].converted)
		return s.noteConversion(file.Name, &config)
	}
	if err := s.noteConversion(file.Name, &config); err != nil {
		return err
	}
	for _, c := range cells {
		s.resolveCell(c)
	}
	s.mergeCells(file.Name, cells)
	if len(s.given.get(conditionalName)) > MaxSpecBytes/2 { // The rest is for the swept values and the syntax.
		return fmt.Errorf("%s: the sweep derives more settings from the file than a saved spec can hold: want fewer values", file.Name)
	}
	return nil
}

// convertCell converts the file under the flags of a cell. trials caches the runs under some of the flags, which many
// cells share.
func (s *Spec) convertCell(file *testbed.File, c *cell, trials map[string][]Run) error {
	changing := withoutRestated(c.flags, func(flags assignments) []Run {
		key := fmt.Sprint(flags) // fmt sorts the keys
		if _, known := trials[key]; !known {
			trial := cell{flags: flags}
			if s.convert(file, &trial, flags) == nil {
				s.resolveCell(&trial)
			}
			trials[key] = trial.runs
		}
		return trials[key]
	})
	return s.convert(file, c, changing)
}

// convert finds the settings of a configuration that the cell's flags lack. changing are the flags that override the file.
func (s *Spec) convert(file *testbed.File, c *cell, changing assignments) (err error) {
	overrides := testbed.Overrides{}
	for _, key := range sortedKeys(c.flags) {
		overrides[key] = changing[key].values
	}
	if c.config, err = file.Convert(overrides); err != nil {
		return err
	}
	c.converted = assignments{}
	p := s.parser(fromTestbed)
	p.given = c.converted
	for _, setting := range c.config.Settings {
		if c.flags.has(setting.Key) {
			continue // a flag restates it
		}
		if err := p.setKey(setting.Key, setting.Value); err != nil {
			return fmt.Errorf("%s: %w", file.Name, err)
		}
	}
	return nil
}

// resolveCell expands a cell on its own, and removes the converted settings that conflict with its flags. An invalid cell
// has no runs; the expansion of the whole spec skips it or reports the error.
func (s *Spec) resolveCell(c *cell) {
	alone := &Spec{Files: s.Files, MaxRuns: s.MaxRuns, given: maps.Clone(c.flags), overrides: overrides{}, workloads: s.workloads}
	maps.Copy(alone.given, c.converted)
	for {
		var err error
		c.runs, err = alone.Expand()
		refusal, ok := errors.AsType[*conflict](err)
		if !ok || !refusal.unused || !alone.given.has(refusal.overridable[0]) {
			break
		}
		delete(alone.given, refusal.overridable[0]) // The flag may be meant for another cell.
	}
	s.workloads = alone.workloads
	c.dropped = assignments{}
	for _, key := range sortedKeys(c.converted) {
		if c.runs != nil && !alone.given.has(key) {
			c.dropped[key] = c.converted[key]
			delete(c.converted, key)
		}
	}
}

// noteConversion records what was ignored and approximated.
func (s *Spec) noteConversion(name string, config *testbed.Config) error {
	s.unread = config.IgnoredNames
	ignored := fmt.Sprintf("%d of its settings are ignored", config.Ignored)
	switch config.Ignored {
	case 0:
		ignored = "none of its settings is ignored"
	case 1:
		ignored = "1 of its settings is ignored"
	}
	shown := message.Text("the result")
	if len(s.unread) > 0 { // The web UI lists them in a note of their own.
		shown = message.Sprintf("%v%v", message.CommandLineOnly("them and "), shown)
	}
	summary := message.Sprintf("%s: read as a %s configuration; %s (%v shows %v)", name, config.Testbed, ignored, message.Option("print-spec"), shown)
	s.notes.addf("%v", summary)
	s.converted = testbed.Origin{Summary: summary.String(), Long: config.Long}
	if config.Long {
		shorter := message.SettingValue("requests", "20000")
		if config.HasPhases { // A number of requests would leave out all but the first.
			shorter = message.Sprintf("a shorter %v", message.Setting("duration"))
		}
		s.notes.addf("%s: the file asks for a long run; %v gives a quicker estimate", name, shorter)
	}
	if config.ManyClients > 0 {
		s.notes.addf("%s: with %v, the default warm-up for %d clients takes long to simulate; add %v, and fewer %v if the result is unstable",
			name, message.Setting("requests"), config.ManyClients, message.SettingValue("warmup", "100ms"), message.Setting("clients"))
	}
	// A saved spec does not refer to the file, so it keeps the approximations in the setting setup.
	setup := "Converted from a " + config.Testbed + " configuration, with these approximations:"
	for i, m := range config.Approximations {
		s.notes.addf("%s: approximated: %v", name, m)
		setup += fmt.Sprintf(" (%d) %s.", i+1, m.String())
	}
	for _, text := range config.Variants {
		s.notes.addf("%s: as in the testbed's code: %s", name, text)
	}
	return s.parser(fromTestbed).setKey("setup", setup)
}
