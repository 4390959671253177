//go:build slow && unix

package browser

import (
	"image/png"
	"net/http"
	"net/http/httptest"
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
	Each(t, Look{Width: 390, Dark: true, Still: true}, func(t *testing.T, p *Page) {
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

		picture := filepath.Join(t.TempDir(), "trial.png")
		p.Screenshot(picture)
		f, err := os.Open(picture)
		if err != nil {
			t.Fatal(err)
		}
		defer f.Close()
		size, err := png.DecodeConfig(f)
		if err != nil || size.Width != 390 || size.Height < 2000 {
			t.Errorf("the picture has %d by %d pixels, error %v", size.Width, size.Height, err)
		}
	})
}

func TestServedPage(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = w.Write([]byte(trial))
	}))
	defer server.Close()
	Each(t, Look{}, func(t *testing.T, p *Page) {
		p.Open(server.URL)
		var title string
		if p.Eval("document.title", &title); title != "Trial" {
			t.Errorf("the title is %q", title)
		}
	})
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
