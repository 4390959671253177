package external

import (
	"strings"
	"testing"
)

func TestIsStarter(t *testing.T) {
	for path, comment := range map[string]string{"mine.py": "# hw3", "Mine.java": "/* hw3\n */", "mine.cpp": "// hw3"} {
		s, err := NewStarter(path)
		if err != nil {
			t.Fatal(err)
		}
		if saved := "\uFEFF" + strings.ReplaceAll(comment+"\n"+s.Text, "\n", " \r\n"); !IsStarter(path, saved) {
			t.Errorf("%s is not found with a comment and the line ends of Windows", path)
		}
		if IsStarter(path, strings.Replace(s.Text, "wait-die\"", "wounded\"", 1)) || IsStarter("mine", s.Text) {
			t.Errorf("%s is found after an edit, or as an executable", path)
		}
	}
}
