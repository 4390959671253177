package changes

import (
	"cmp"
	"encoding/xml"
	"slices"
	"strings"

	"interleave/internal/analysis/regress"
)

// junitSuite has the attributes and elements that the Ant JUnit schema requires, in its order.
type junitSuite struct {
	XMLName    xml.Name    `xml:"testsuite"`
	Name       string      `xml:"name,attr"`
	Tests      int         `xml:"tests,attr"`
	Failures   int         `xml:"failures,attr"`
	Errors     int         `xml:"errors,attr"`
	Time       int         `xml:"time,attr"`
	Timestamp  string      `xml:"timestamp,attr"`
	Hostname   string      `xml:"hostname,attr"`
	Properties struct{}    `xml:"properties"`
	Cases      []junitCase `xml:"testcase"`
	Stdout     string      `xml:"system-out"`
	Stderr     string      `xml:"system-err"`
}

type junitCase struct {
	Class   string        `xml:"classname,attr"`
	Name    string        `xml:"name,attr"`
	Time    int           `xml:"time,attr"`
	Failure *junitFailure `xml:"failure"`
	Error   *junitFailure `xml:"error"`
}

type junitFailure struct {
	Message string `xml:"message,attr"`
	Type    string `xml:"type,attr"`
	Text    string `xml:",chardata"`
}

// JUnit returns the report as JUnit XML, with a test case for each configuration. If exact is true, a test case
// also fails if a digest differs. An inconclusive test case is reported as a JUnit error. Times and the host
// name are constants, so the output is deterministic.
func JUnit(rep *regress.Report, exact bool) (string, error) {
	suite := junitSuite{Name: "simulate compare", Tests: len(rep.Runs), Timestamp: "1970-01-01T00:00:00", Hostname: "localhost"}
	suite.Stdout = possibleLosses(rep)
	failures, doubts := describeFindings(rep, rep.Findings, rep.Missing), describeFindings(rep, rep.Unconfirmed)
	for _, run := range rep.Runs {
		name, failureType := runName(&rep.Naming, run), ""
		var messages, commands []string
		for _, f := range failures {
			if f.run == name {
				failureType = cmp.Or(failureType, junitType(f.kind))
				messages, commands = append(messages, f.heading()+f.what), append(commands, strings.TrimSpace(f.why+"\nreproduce: "+f.command))
			}
		}
		if exact && slices.ContainsFunc(rep.Changed, func(r regress.ChangedConfiguration) bool { return runName(&rep.Naming, r.New[0]) == name }) {
			messages = append(messages, "digest differs from the baseline")
		}
		test := junitCase{Class: "compare", Name: runID(&rep.Naming, run)}
		if messages != nil {
			test.Failure = &junitFailure{strings.Join(messages, "; "), cmp.Or(failureType, "DIFFERENT"), strings.Join(commands, "\n")}
			suite.Failures++
		} else if i := slices.IndexFunc(doubts, func(f findingText) bool { return f.run == name }); i >= 0 {
			f := doubts[i]
			test.Error = &junitFailure{f.heading() + f.what, junitType(f.kind), f.why + "\nreproduce: " + f.command}
			suite.Errors++
		}
		suite.Cases = append(suite.Cases, test)
	}
	text, err := xml.MarshalIndent(suite, "", "  ")
	return xml.Header + string(text) + "\n", err
}

// junitType returns the type of a failure. Programs match on it, so it stays the same between releases.
func junitType(kind regress.FindingKind) string {
	if kind == regress.Regressed {
		return "WORSE"
	}
	return findingHeadings[kind]
}
