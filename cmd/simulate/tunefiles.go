package main

import (
	"fmt"
	"strings"

	"interleave/internal/atomicfile"
	"interleave/internal/tunereport"
	"interleave/reports/figures"
	"interleave/reports/page"
)

// writeTuningFiles writes the files of --html and --figures, if requested.
func writeTuningFiles(r *tunereport.Report, v *view) error {
	if v.html != "" {
		var text strings.Builder
		err := page.WriteTuning(&text, r)
		if err == nil {
			err = atomicfile.Write(v.html, atomicfile.OwnPart, text.String())
		}
		if err != nil {
			return fmt.Errorf("html: %w", err)
		}
	}
	if v.figures == "" {
		return nil
	}
	files, err := figures.Tuning(r)
	if err != nil {
		return fmt.Errorf("figures: %w", err)
	}
	return saveFigures(v.figures, files)
}
