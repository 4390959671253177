package cli

import (
	"errors"
	"path/filepath"

	"interleave/internal/course/run/exercise"
	"interleave/internal/course/schedule/notation"
)

// runExercise answers a lock exercise or a validation exercise.
func (cmd *scheduleCommand) runExercise(e *notation.Exercise) error {
	answer := exercise.New(e)
	unsupported := []flagUse{{"retry", cmd.retry}, {"timeline", cmd.diagrams.timeline != ""}}
	if e.Kind == notation.Validation {
		unsupported = append(append(unsupported, flagUse{"classify", cmd.classify}), cmd.diagrams.uses()...)
	}
	if flag := firstUsed(unsupported); flag != "" {
		return badf("%s: does not apply to a %s exercise", flag, answer.Kind)
	}
	if cmd.diagrams.precedence != "" && answer.Discipline.Class == nil {
		return badf("precedence: the exercise has no precedence graph: want reads and writes, or a legal schedule with unlocks")
	}
	if !cmd.classify && (!e.Unordered || cmd.protocols.isSet() || len(cmd.protocols.params) > 0 || cmd.describesRun() != "") {
		if err := cmd.runExerciseProtocols(answer, exercise.Protocols(e.Kind)); err != nil {
			return err
		}
	}
	if err := cmd.diagrams.prepare(); err != nil {
		return err
	}
	filesErr := cmd.diagrams.writeExercise(answer)
	if cmd.format != "json" {
		cmd.env.show(answer.Report(styler))
	} else if err := cmd.env.showJSON("schedule", map[string]*exercise.Answer{"exercise": answer}); err != nil {
		return err
	}
	for _, r := range answer.Runs {
		if r.Stuck {
			cmd.env.fail()
		}
	}
	return filesErr
}

// runExerciseProtocols runs an exercise under the selected protocols, or under the first that is allowed.
func (cmd *scheduleCommand) runExerciseProtocols(answer *exercise.Answer, allowed []string) error {
	names := allowed
	if !cmd.protocols.isSet() {
		names = allowed[:1]
	} else if !cmd.protocols.selectsAll() {
		var err error
		if names, err = cmd.protocols.forTextbook(); err != nil {
			return err
		}
	}
	given, err := cmd.protocols.paramsFor(names)
	if err != nil {
		return err
	}
	for _, name := range names {
		err := answer.Run(name, exercise.Options{Param: given[name], Explain: cmd.explain, State: cmd.format == "json"})
		if errors.Is(err, exercise.ErrOverlap) && cmd.protocols.selectsAll() {
			cmd.env.note("not run: " + err.Error())
		} else if err != nil {
			return bad(err)
		}
	}
	return nil
}

// writeExercise writes the precedence graph of a lock exercise as it is written, and its waits-for graphs.
func (f *diagramFlags) writeExercise(answer *exercise.Answer) error {
	if answer.Discipline == nil {
		return nil
	}
	// write writes a graph to the file of its own flag, and to the directory of --svg.
	write := func(flag, path, name string, svg, dot func() string) error {
		if path != "" {
			if err := writeDiagram(flag, path, svg, dot); err != nil {
				return err
			}
		}
		if f.dir == "" {
			return nil
		}
		return errors.Join(writeFile("svg", filepath.Join(f.dir, name+".svg"), svg()), writeFile("svg", filepath.Join(f.dir, name+".dot"), dot()))
	}
	var err error
	if class := answer.Discipline.Class; class != nil {
		err = write("precedence", f.precedence, "precedence", class.GraphSVG, class.GraphDOT)
	}
	for _, r := range answer.Runs {
		if err == nil {
			err = write("waits", f.waits, r.Protocol+"-waits", r.Waits.SVG, r.Waits.DOT)
		}
	}
	return err
}
