// Command validity measures what theory and publications expect of the simulator, and
// writes the generated parts of docs/evidence/validation.md and tables.md, and the CSV files beside them:
//
//	go run ./scripts/validity
//
// With -commands it prints the command lines of each claim. With -only REGEXP it prints the claims
// whose text matches, and writes nothing. With -coverage it measures the coverage of the confidence
// intervals instead of the claims, and with -real it predicts the stored runs of real servers.
// With -starvation it predicts those that have short and long transactions.
// -import SET FILE... stores more of these, from the results of scripts/measure. With -geo it predicts
// published measurements across regions, and with -leaderless those of janus and tapir.
// With -rankings it tests the manual's explanations of rankings, and -commands and -only then apply to those.
//
//	claims.go    the claims, each with its source, its runs and its judge
//	claim.go     what a claim is, and the judges
//	explanations.go, rankings.go  explanations of rankings with their experiments; their judge and table
//	theory.go    what theory expects, in formulas
//	figures.go   what is measured
//	measure.go   the runs, and means with their intervals
//	coverage*.go the coverage of confidence intervals, and its table
//	compare.go   measurements beside their predictions, from simulate calibrate
//	geo*.go      published measurements across regions, their predictions, tables and figure
//	leaderless.go  the same for janus and tapir
//	page.go      the tables of the claims
//	parts.go     the generated parts of the pages
//	measuredruns.go, real*.go  runs of real servers, their predictions, tables and figure
//	saturation.go  real servers at saturation, and their table
//	starvation.go  latency and starvation by class on PostgreSQL, and their tables
package main

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"interleave/sim"
)

func main() {
	sim.TuneProcess()
	only := flag.String("only", "", "print the claims that match this `regexp`, and write nothing")
	intervals := flag.Bool("coverage", false, "measure the coverage of the confidence intervals instead of the claims")
	servers := flag.Bool("real", false, "predict the stored runs of real servers instead of measuring the claims")
	starved := flag.Bool("starvation", false, "predict the stored measurements of starvation instead of measuring the claims")
	geo := flag.Bool("geo", false, "predict the published measurements of calvin, slog and detock instead of measuring the claims")
	leaderless := flag.Bool("leaderless", false, "predict the published measurements of janus and tapir instead of measuring the claims")
	rankings := flag.Bool("rankings", false, "test the explanations of rankings instead of the claims")
	commands := flag.Bool("commands", false, "print the command lines of each row of the page, and run nothing")
	set := flag.String("import", "", "store the measured runs of the result files given, in this `set`")
	flag.Parse()
	chosen, err := regexp.Compile(*only)
	claims, write := sections, writeClaims
	if *rankings {
		claims, write = explanations, writeRankings
	}
	switch {
	case *commands:
		writeCommands(os.Stdout, claims)
	case *set != "":
		err = importMeasured(*set, flag.Args())
	case *servers:
		err = runRealSystems()
	case *starved:
		err = runStarvation()
	case *geo:
		err = runGeo()
	case *leaderless:
		err = runLeaderless()
	case *intervals:
		err = runCoverage()
	case err == nil:
		if findings := check(claims, chosen); *only == "" {
			err = write(findings)
		}
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "validity:", err)
		os.Exit(1)
	}
}

// check measures the chosen claims, and prints each finding.
func check(sections []section, chosen *regexp.Regexp) []finding {
	var findings []finding
	for _, s := range sections {
		for i := range s.claims {
			c := &s.claims[i]
			if !chosen.MatchString(c.says) {
				continue
			}
			f := c.check()
			findings = append(findings, f)
			verdict := "holds"
			if !f.holds {
				verdict = "DOES NOT HOLD"
			}
			fmt.Printf("%s: %s\n  %s\n", verdict, c.says, strings.ReplaceAll(f.shown, lineBreak, "\n  "))
		}
	}
	return findings
}

// writeClaims updates the page with the findings of all claims.
func writeClaims(findings []finding) error {
	commit, err := measuredCommit()
	if err != nil {
		return err
	}
	table, err := claimsCSV(findings)
	if err != nil {
		return err
	}
	return cmp.Or(
		os.WriteFile(claimsFile, []byte(table), 0o666),
		claimCountPart.write(claimCount(findings, commit)),
		claimsPart.write(claimTables(findings)),
	)
}

func runCoverage() error {
	var table strings.Builder
	if err := writeCoverage(io.MultiWriter(&table, os.Stdout)); err != nil {
		return err
	}
	section, err := coverageSection(table.String())
	if err != nil {
		return err
	}
	return cmp.Or(os.WriteFile(coverageFile, []byte(table.String()), 0o666), coveragePart.write(section))
}

func runRealSystems() error {
	sets, err := realCells(measuredFile, simulateReal)
	if err != nil {
		return err
	}
	saturation, err := saturationTable(tolerating())
	if err != nil {
		return err
	}
	cells, err := cellsCSV(sets)
	if err != nil {
		return err
	}
	fmt.Printf("%s\n\n%s\n", summaryTable(sets), saturation)
	return cmp.Or(
		os.WriteFile(figureFile, []byte(realFigure(sets)), 0o666),
		os.WriteFile(cellsFile, []byte(cells), 0o666),
		realSystemsPart.write(summaryTable(sets)),
		missesPart.write(missesTable(sets)),
		failoverPart.write(cellTable(sets[failoverSet], comparedOutage)),
		saturationPart.write(saturation),
	)
}

// measuredCommit names the last commit that changed the program, with its date. Later ones
// change docs and tests, the page among them, and no figure.
func measuredCommit() (string, error) {
	program := []string{"--", "*.go", ":!*_test.go", "go.mod", "go.sum"}
	commit, err := git(append([]string{"log", "-1", "--abbrev=12", "--format=%h (%cs)"}, program...)...)
	if err != nil {
		return "", err
	}
	changes, err := git(append([]string{"status", "--porcelain"}, program...)...)
	if changes != "" {
		commit += " plus uncommitted changes"
	}
	return commit, err
}

func git(args ...string) (string, error) {
	out, err := exec.Command("git", args...).Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return strings.TrimSpace(string(out)), nil
}
