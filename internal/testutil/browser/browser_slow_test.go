//go:build slow && unix

package browser

import (
	"os"
	"path/filepath"
	"testing"
)

const trial = `<!doctype html><title>Trial</title>
<style>body { margin: 0; height: 2000px } @media (prefers-color-scheme: dark) { body { background: black } }</style>
<button onclick="this.textContent = 'clicked'">click me</button>
<input id=word>
<input id=slider type=range min=0 max=100 value=0 style="width: 300px" oninput="moves.push(+this.value)">
<script>const moves = []</script>`

func TestPage(t *testing.T) {
	p := Start(t, Chromium, Look{Width: 390, Dark: true, Still: true})
	file := filepath.Join(t.TempDir(), "trial.html")
	if err := os.WriteFile(file, []byte(trial), 0o600); err != nil {
		t.Fatal(err)
	}
	p.Open("file://" + file)
	var look struct {
		Width       int
		Dark, Still bool
	}
	p.Eval(`{Width: innerWidth, Dark: matchMedia('(prefers-color-scheme: dark)').matches, Still: matchMedia('(prefers-reduced-motion)').matches}`, &look)
	if look.Width != 390 || !look.Dark || !look.Still {
		t.Errorf("the page is shown as %+v", look)
	}

	p.Click("button")
	if got := p.Text("button"); got != "clicked" {
		t.Errorf("after the click the button says %q", got)
	}
	p.Press("Tab")
	p.Type("ab")
	p.Press("Shift+c", "ArrowLeft", "Backspace")
	p.Wait("document.querySelector('#word').value == 'aC' || document.querySelector('#word').value == 'ac'")

	p.Drag("#slider", 0.1, 0.5, 0.8)
	var moves []int
	p.Eval("moves", &moves)
	if len(moves) < 3 || moves[len(moves)-1] < 75 || moves[len(moves)-1] > 85 {
		t.Errorf("dragging the slider gave %v", moves)
	}
}

func TestDriverIsRestartedIfItsPortIsTaken(t *testing.T) {
	const failsOnce = `#!/bin/sh
if mkdir "$0.failed"; then
	echo 'bind() failed: Address already in use (98)'
	exit 1
fi
echo 'ChromeDriver was started successfully on port 4321.'
`
	driver := filepath.Join(t.TempDir(), "chromedriver")
	if err := os.WriteFile(driver, []byte(failsOnce), 0o700); err != nil {
		t.Fatal(err)
	}
	if port := startDriver(t, driver); port != "4321" {
		t.Errorf("the port is %s: want that of the second attempt, 4321", port)
	}
}
