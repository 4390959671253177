package changes

import (
	"cmp"
	"encoding/xml"
	"slices"
	"strings"

	"interleave/reports/analysis/regress"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
)

// Suite is a JUnit test suite. It has the attributes and elements that the Ant JUnit schema requires, in its order.
type Suite struct {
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

// NewSuite returns an empty suite. Times and the host name are constants, so the output is deterministic.
func NewSuite(name string) *Suite {
	return &Suite{Name: name, Timestamp: "1970-01-01T00:00:00", Hostname: "localhost"}
}

// JUnit returns the comparison as a suite of its own; see [Suite.Add].
func (v View) JUnit(exact bool) (string, error) {
	suite := NewSuite("simulate compare")
	suite.Add("compare", v, exact)
	return suite.XML()
}

// Add adds a test case of the class for each configuration of a comparison. If exact is true, a test case also
// fails if a digest differs. An inconclusive test case is reported as a JUnit error.
func (s *Suite) Add(class string, v View, exact bool) {
	rep := v.Report
	remarks := slices.Concat([]string{s.Stdout}, slices.Concat(v.Qualifications().Lines(finding.Warning)), []string{v.ToleratedLosses()}, v.loadChanges(len(v.Changed)))
	s.Stdout = strings.TrimSpace(strings.Join(remarks, "\n"))
	failures, doubts := v.describeFindings(rep.Findings, rep.Missing), v.describeFindings(v.doubts())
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
		test := junitCase{Class: class, Name: runID(&rep.Naming, run)}
		if messages != nil {
			test.Failure = &junitFailure{strings.Join(messages, "; "), cmp.Or(failureType, "DIFFERENT"), strings.Join(commands, "\n")}
		} else if i := slices.IndexFunc(doubts, func(f findingText) bool { return f.run == name }); i >= 0 {
			f := doubts[i]
			test.Error = &junitFailure{f.heading() + f.what, junitType(regress.UnconfirmedLoss), f.why + "\nreproduce: " + f.command}
		}
		s.add(test)
	}
}

// AddCheck adds a test case that fails, with the type FAILED, if there are any problems. Otherwise it is inconclusive if
// there are any doubts.
func (s *Suite) AddCheck(class, name string, problems, doubts []string) {
	test := junitCase{Class: class, Name: name}
	if problems != nil {
		test.Failure = &junitFailure{problems[0], junitType(regress.NewlyFailed), strings.Join(problems, "\n")}
	} else if doubts != nil {
		test.Error = &junitFailure{doubts[0], junitType(regress.Untestable), strings.Join(doubts, "\n")}
	}
	s.add(test)
}

func (s *Suite) add(test junitCase) {
	s.Cases, s.Tests = append(s.Cases, test), s.Tests+1
	if test.Failure != nil {
		s.Failures++
	} else if test.Error != nil {
		s.Errors++
	}
}

// XML returns the suite as a document.
func (s *Suite) XML() (string, error) {
	text, err := xml.MarshalIndent(s, "", "  ")
	return xml.Header + prose.Breakable(string(text)) + "\n", err
}

// junitType returns the type of a failure. Programs match on it, so it stays the same between releases.
func junitType(kind regress.FindingKind) string {
	if kind == regress.Regressed {
		return "WORSE"
	}
	return findingHeadings[kind]
}
