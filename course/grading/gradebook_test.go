package grading

import (
	"fmt"
	"strings"
	"testing"

	"interleave/course/assignment"
	"interleave/internal/base/memlimit"
)

const (
	canvasExport = `Student,ID,SIS User ID,SIS Login ID,Section,HW 2 (7),HW 3 (8),Current Score
,,,,,,Manual Posting,
    Points Possible,,,,,5.00,20.00,(read only)
"Doe, Jo",101,s1,jo,A,5.00,,100
"=Roe, Al",102,s2,al,A,4.00,,80
"Poe, Ed",103,s3,ed,B,3.00,12.00,60
"Moe, Bo",104,s4,bo,B,3.00,EX,60
`
	worksheet = `Identifier,"Full name",Status,Grade,"Maximum grade","Grade can be changed","Last modified (submission)","Online text","Last modified (grade)","Feedback comments"
"Participant 101",Jo,Submitted,,10.00,Yes,"Monday, 4 January 2027, 9:15 AM","=1+1
more",-,
"Participant 102",Al,Submitted,7.00,10.00,Yes,-,,"Monday, 4 January 2027, 9:30 AM",Well done
"Participant 103",Ed,Submitted,,10.00,Yes,-,,-,
`
	groupWorksheet = `ID;Name;Status;Gruppe;Bewertung;Bestwertung;Änderbar;Geändert
Teilnehmer/in1;Jo;Abgegeben;Team_1/A;;10,00;Ja;-
Teilnehmer/in2;Al;Abgegeben;Team_1/A;;10,00;Ja;-
Teilnehmer/in3;Ed;Abgegeben;Team 2;;10,00;Ja;-
`
)

// imported returns the notes and the file to import, if the first entry has 87.5 points, the third is not graded, and the others have 0.
func imported(t *testing.T, table, column string, entries ...string) string {
	t.Helper()
	t.Chdir(t.TempDir())
	a, _ := assignment.Source{Name: "hw3.yaml", Text: []byte("title: Wound-wait")}.Parse()
	c := &Class{Assignment: a}
	var grades []*Grade
	for _, entry := range entries {
		u, _ := parseUpload(entry)
		c.Submissions = append(c.Submissions, Submission{Name: u.student.name, student: u.student})
		grades = append(grades, &Grade{student: u.student, MaxPoints: 100})
	}
	if grades[0].Points = 87.5; len(grades) > 2 {
		grades[2].Status = NotGraded
	}
	var path string
	if table != "" {
		path = "g.csv"
		writeFiles(t, map[string]string{path: table})
	}
	notes, err := c.OpenGradebook(path, column)
	if err != nil {
		return err.Error()
	}
	var text strings.Builder
	if fmt.Fprintln(&text, notes); c.Gradebook != nil {
		_ = c.Gradebook.write(&text, grades)
	}
	return text.String()
}

func TestFilesToImport(t *testing.T) {
	inCanvas := []string{"doe_101_1_a.py", "roe_102_2_a.py", "poe_103_3_a.py", "moe_104_4_a.py"}
	inMoodle := []string{"Jo_101_assignsubmission_file", "Al_102_assignsubmission_file", "Ed_103_assignsubmission_file"}
	for _, c := range [][2]string{
		{imported(t, "", "", inCanvas...), "[]\nStudent,ID,SIS User ID,SIS Login ID,Section,Wound-wait\ndoe,101,,,,87.5\nroe,102,,,,0\nmoe,104,,,,0\n"},
		{imported(t, canvasExport, "", inCanvas...), `[import.csv leaves out those who are excused, or have no row of their own in the gradebook: moe import.csv scales the 100 points to the gradebook's 20]
Student,ID,SIS User ID,SIS Login ID,Section,HW 3 (8)
Points Possible,,,,,20
"Doe, Jo",101,s1,jo,A,17.5
"'=Roe, Al",102,s2,al,A,0
`},
		{imported(t, worksheet, "", inMoodle...), `[import.csv scales the 100 points to the gradebook's 10]
Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade)
Participant 101,Jo,Submitted,8.75,10.00,'-
Participant 102,Al,Submitted,0,10.00,"Monday, 4 January 2027, 9:30 AM"
`},
		// The IDs of the groups are those of other groups' members.
		{imported(t, groupWorksheet, "", "Team 1A_3_assignsubmission_file", "Renamed_1_assignsubmission_file"), `[import.csv leaves out those who are excused, or have no row of their own in the gradebook: Renamed import.csv scales the 100 points to the gradebook's 10]
ID,Name,Status,Gruppe,Bewertung,Bestwertung,Geändert
Teilnehmer/in1,Jo,Abgegeben,Team_1/A,"8,75","10,00",'-
Teilnehmer/in2,Al,Abgegeben,Team_1/A,"8,75","10,00",'-
`},
	} {
		if c[0] != c[1] {
			t.Errorf("got\n%s\nwant\n%s", c[0], c[1])
		}
	}
	for _, c := range [][2]string{
		{imported(t, canvasExport, "hw 2", inCanvas...), "jo,A,4.38\n"},
		{imported(t, canvasExport, "hw4", inCanvas...), `want --column with one of ["HW 2 (7)" "HW 3 (8)"]`},
		{imported(t, canvasExport, "", "doe_999_1_a.py"), "has none of the students"},
		{imported(t, canvasExport, "", inMoodle...), "want the grading worksheet"},
		{imported(t, worksheet, "", inCanvas...), "want the export of the course's gradebook"},
		{imported(t, strings.ReplaceAll(worksheet, "10.00", "Pass"), "", inMoodle...), "graded in points"},
		{imported(t, strings.Replace(canvasExport, "Points Possible", "", 1), "", inCanvas...), "the row Points Possible"},
		{imported(t, strings.ReplaceAll(worksheet, ",-,", ",,"), "", inMoodle...), "Last modified (grade)\nParticipant 101,Jo,Submitted,8.75,10.00,\n"},
		{imported(t, "", "", "doe7_question_101_1_a.py", "roe8_question_101_2_a.py"), "share their IDs]\n"},
		{imported(t, worksheet, "", "ann.py"), "have no IDs"},
		{imported(t, "", "", inMoodle...), "add --gradebook"},
		{imported(t, canvasExport, "", "anon_abcde_1_a.py"), "in SpeedGrader]\n"},
	} {
		if !strings.Contains(c[0], c[1]) {
			t.Errorf("got %q, want %q", c[0], c[1])
		}
	}
}

func TestLongReasonsAndNames(t *testing.T) {
	a, _ := assignment.Source{}.Parse()
	s, reason := &Submission{Name: strings.Repeat("名", 50)}, strings.Repeat("long/", 100)+"end"
	sheet := sheetOf(nil, newGrade(a, s, notTested(s, "load", reason)))
	var table strings.Builder
	if _ = sheet.WriteCSV(&table); !strings.Contains(table.String(), reason) {
		t.Errorf("the reason is cut short: %s", &table)
	}
	text := plain(sheet.Text(80))
	if head, _, _ := strings.Cut(text, "\n"); strings.Join(strings.Fields(head), " ") != "submission result points first failure" || !strings.Contains(text, "/end") {
		t.Errorf("the table is divided:\n%s", text)
	}
}

func TestMemoryFollowsTheContainer(t *testing.T) {
	for limit, want := range map[memlimit.Limit]memlimit.Bytes{
		{Source: "cgroup limit", Free: 768 << 20}:  500 * memlimit.MB,
		{Source: "cgroup limit", Free: 384 << 20}:  250 * memlimit.MB,
		{Source: "cgroup limit", Free: 2 << 30}:    maxMemory,
		{Source: memlimit.System, Free: 768 << 20}: maxMemory,
	} {
		if got := memoryWithin(limit); got != want {
			t.Errorf("%v: got %v, want %v", limit, got, want)
		}
	}
}
