// Package site makes the page in which the simulator runs: a folder of static files that
// any host can serve.
//
//	static/          the page as it is written
//	core.bin         the simulator as compressed WebAssembly, without Raft, SQL, schedules and experiments
//	simulator.bin    the full simulator, which the page loads only if it needs these
//	wasm_exec.js     what connects it with a browser; it comes with Go
//	index.html       has the pictures of a first comparison, so that there is something to
//	                 see before the simulator has come over the network
//
// This package is part of the simulator's implementation, and its API is kept for compatibility. To
// serve the web UI, use the command "simulate serve".
//
// A program built with the tag page carries the folder. Without it, the folder is made
// from the embedded source with the installed Go toolchain.
package site

import (
	"bytes"
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"interleave/cmd/internal/webtext"
	"interleave/cmd/live"
	"interleave/internal/base/names"
	"interleave/internal/base/registry"
	"interleave/internal/base/webcore"
	"interleave/reports/draw"
	"interleave/reports/timeline"
	"interleave/sim/spec"
	"interleave/txnproto"
)

//go:embed static
var static embed.FS

// First is the link to the comparison that the page opens with. The tour asks about others,
// so that this picture answers none of its questions.
const First = "protocol=2pl,2pl-nowait,occ&distribution=zipfian&theta=0.9&replication=quorum&requests=1000"

// The schedule that the page opens with, and its protocol.
const (
	firstSchedule = "x=100; r1(x) r2(x) w1(x=x+10) w2(x=x-5) c1 c2"
	firstProtocol = "2pl"
)

// Files returns the files of the page by their names.
func Files(ctx context.Context) (map[string][]byte, error) {
	if files, err := carried(); files != nil || err != nil {
		return files, err
	}
	files, err := read(static, "static")
	if err != nil {
		return nil, err
	}
	if err := addSimulator(ctx, files); err != nil {
		return nil, err
	}
	if files["index.html"], err = complete(ctx, files["index.html"], len(files[fullFile])); err != nil {
		return nil, err
	}
	return files, nil
}

// read returns the files of a folder. It has none in it.
func read(from fs.FS, folder string) (map[string][]byte, error) {
	entries, err := fs.ReadDir(from, folder)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, e := range entries {
		if files[e.Name()], err = fs.ReadFile(from, folder+"/"+e.Name()); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// known is what the page knows without asking the simulator.
type known struct {
	First     *live.Comparison `json:"first"`
	Settings  []setting        `json:"settings"`
	Protocols []protocol       `json:"protocols"`
	Keys      []key            `json:"keys"`
	FullBytes int              `json:"fullBytes"` // size of fullFile, to show progress
	NeedsFull int              `json:"needsFull"` // exit code of the core build

	Schedule         string      `json:"schedule"`
	ScheduleProtocol string      `json:"scheduleProtocol"`
	Steps            *live.Steps `json:"steps"` // of Schedule
}

type setting struct {
	Name    string   `json:"name"`
	Label   string   `json:"label"` // the name that help and messages use; links have Name
	Group   string   `json:"group"`
	Help    string   `json:"help"`
	Default string   `json:"default"`
	Allowed string   `json:"allowed"`
	Choices []string `json:"choices,omitempty"`
	Many    bool     `json:"many"`
	Pairs   bool     `json:"pairs"`
	Lines   bool     `json:"lines"` // a value can contain commas, so a sweep has one per line
}

type protocol struct {
	Name    string `json:"name"`
	Family  string `json:"family"`
	Help    string `json:"help"`
	Promise string `json:"promise"`
	System  bool   `json:"system"` // a conflict in its timeline cannot be opened as a schedule
}

// key is what a colour of the pictures means.
type key struct {
	Text   string `json:"text"`
	Sample string `json:"sample"` // SVG
}

// complete puts into the page what it shows and knows before the simulator is there.
func complete(ctx context.Context, page []byte, fullBytes int) ([]byte, error) {
	link, err := live.ParseLink(First)
	if err != nil {
		return nil, err
	}
	k := known{FullBytes: fullBytes, NeedsFull: webcore.ExitCode, Schedule: firstSchedule, ScheduleProtocol: firstProtocol}
	if k.Steps, err = live.StepThrough(firstSchedule, firstProtocol); err != nil {
		return nil, fmt.Errorf("default schedule: %w", err)
	}
	if k.First, err = (&live.Page{}).Compare(ctx, link, nil); err != nil {
		return nil, fmt.Errorf("default comparison: %w", err)
	}
	for _, f := range spec.Fields() {
		if f.Outside {
			continue
		}
		s := setting{
			Name: f.Name, Label: names.Shown(f.Name), Group: f.Group, Help: webtext.Browser.Render(f.HelpMessage()), Default: f.Default, Allowed: f.Allowed(), Many: f.Many, Pairs: f.Kind == spec.KindMap,
			Lines: f.Many && f.Kind == spec.KindText,
		}
		if f.Choices != nil {
			s.Choices = slices.DeleteFunc(slices.Clone(f.Choices()), func(name string) bool { return isExtension(registry.Kind(f.Name), name) })
		}
		k.Settings = append(k.Settings, s)
	}
	for _, p := range txnproto.AllProtocols() {
		if !isExtension(registry.Protocol, p.Name) {
			k.Protocols = append(k.Protocols, protocol{p.Name, p.Family, p.Help, p.Promise, p.System != nil})
		}
	}
	for _, c := range timeline.Keys() {
		k.Keys = append(k.Keys, key{c.Text, c.Sample()})
	}
	text, err := json.Marshal(k) // it escapes <, so that no tag can end the element
	if err != nil {
		return nil, err
	}
	filled := strings.NewReplacer("/* pictures */", draw.CSS(), "{/* known */}", string(text)).Replace(string(page))
	if !strings.Contains(filled, string(text)) {
		return nil, fmt.Errorf("index.html: missing the {/* known */} placeholder")
	}
	return bytes.TrimSpace([]byte(filled)), nil
}

// isExtension reports whether a part is missing from the WebAssembly module, which is compiled
// from this module's source alone.
func isExtension(kind registry.Kind, name string) bool {
	_, ok := registry.Extended(kind, name)
	return ok
}
