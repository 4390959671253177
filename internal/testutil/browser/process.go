//go:build unix

package browser

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

// startChromium starts chromedriver, asks it for a browser, and connects to that.
func startChromium(t testing.TB, look Look, downloads string) *wire {
	t.Helper()
	binary := program(t, "CHROMIUM", "chromium", "chromium-browser", "google-chrome")
	driver := program(t, "CHROMEDRIVER", "chromedriver")
	args := []string{"--headless=new", "--disable-gpu", "--hide-scrollbars", "--user-data-dir=" + t.TempDir()}
	// The pages are local, so the browser has no reason to contact other hosts.
	args = append(args, "--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic", "--no-first-run",
		"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")
	// Each window would otherwise render the hidden popups of its address bar, which doubles the CPU time of a start.
	args = append(args, "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup")
	if os.Getuid() == 0 {
		args = append(args, "--no-sandbox") // the sandbox refuses to work for root
	}
	if look.Dark {
		args = append(args, "--force-dark-mode")
	}
	if look.Still {
		args = append(args, "--force-prefers-reduced-motion")
	}
	address := "http://127.0.0.1:" + startDriver(t, driver) + "/session"
	session := struct {
		Value struct {
			SessionID    string
			Capabilities struct{ WebSocketURL string }
			Message      string
		}
	}{}
	post(t, address, object{"capabilities": object{"alwaysMatch": object{
		"webSocketUrl":       true,
		"goog:chromeOptions": object{"binary": binary, "args": args},
	}}}, &session)
	if session.Value.Capabilities.WebSocketURL == "" {
		t.Fatalf("%s started no browser: %s", driver, session.Value.Message)
	}
	t.Cleanup(func() {
		// chromedriver ends the browser with its session.
		request, err := http.NewRequest(http.MethodDelete, address+"/"+session.Value.SessionID, nil)
		if err != nil {
			return
		}
		if answer, err := (&http.Client{Timeout: patience}).Do(request); err == nil {
			answer.Body.Close()
		}
	})
	w := dial(t, session.Value.Capabilities.WebSocketURL)
	w.call("browser.setDownloadBehavior", object{"downloadBehavior": object{"type": "allowed", "destinationFolder": downloads}}, nil)
	return w
}

// startDriver starts chromedriver and returns its port.
//
// chromedriver lets the system choose a free IPv6 port, and exits if the same IPv4 port is in use, as it may be by
// another test's server or browser. The next attempt gets another port.
func startDriver(t testing.TB, driver string) string {
	t.Helper()
	const attempts = 5
	ready := regexp.MustCompile(`started successfully on port (\d+)`)
	for attempt := 1; ; attempt++ {
		port, err := launch(t, exec.Command(driver, "--port=0"), ready)
		if err == nil {
			return port
		}
		if attempt == attempts || !errors.Is(err, errPortTaken) {
			t.Fatal(err)
		}
	}
}

// startFirefox starts Firefox and a session in it.
func startFirefox(t testing.TB, look Look, downloads string) *wire {
	t.Helper()
	binary := program(t, "FIREFOX", "firefox", "firefox-esr")
	profile := t.TempDir()
	settings := fmt.Sprintf(`user_pref("layout.css.prefers-color-scheme.content-override", %d);
user_pref("ui.prefersReducedMotion", %d);
user_pref("ui.useOverlayScrollbars", 1);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("app.update.enabled", false);
user_pref("network.dns.disabled", true);
user_pref("dom.ipc.processPrelaunch.enabled", false);
user_pref("dom.ipc.processPriorityManager.enabled", false);
user_pref("browser.shell.checkDefaultBrowser", false);
user_pref("browser.download.folderList", 2);
user_pref("browser.download.dir", %q);
user_pref("browser.download.alwaysOpenPanel", false);
`, pick(look.Dark, 0, 1), pick(look.Still, 1, 0), downloads)
	if err := os.WriteFile(filepath.Join(profile, "user.js"), []byte(settings), 0o600); err != nil {
		t.Fatal(err)
	}
	command := exec.Command(binary, "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port=0", "about:blank")
	port, err := launch(t, command, regexp.MustCompile(`WebDriver BiDi listening on ws://127\.0\.0\.1:(\d+)`))
	if err != nil {
		t.Fatal(err)
	}
	w := dial(t, "ws://127.0.0.1:"+port+"/session")
	w.call("session.new", object{"capabilities": object{}}, nil)
	return w
}

func pick[T any](first bool, a, b T) T {
	if first {
		return a
	}
	return b
}

var errPortTaken = errors.New("its port is in use")

// launch starts a command and returns what the first group of ready matches in its
// output. With the test, the command ends and everything that it started.
func launch(t testing.TB, command *exec.Cmd, ready *regexp.Regexp) (string, error) {
	t.Helper()
	out, in, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	command.Stdout, command.Stderr = in, in
	// Files that a browser writes beside its profile, such as its cache, go with the test.
	command.Env = append(os.Environ(), "HOME="+t.TempDir())
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	in.Close()
	t.Cleanup(func() {
		// Nothing is left to tell anybody when the group has ended by itself.
		_ = syscall.Kill(-command.Process.Pid, syscall.SIGKILL)
		_ = command.Wait()
		out.Close()
	})

	found, said := make(chan string, 1), make(chan string, 1)
	go func() {
		var text strings.Builder
		lines := bufio.NewScanner(out)
		for lines.Scan() {
			if m := ready.FindStringSubmatch(lines.Text()); m != nil {
				found <- m[1]
				_, _ = io.Copy(io.Discard, out) // a full pipe would stop the browser
				return
			}
			fmt.Fprintln(&text, lines.Text())
		}
		said <- text.String()
	}()
	select {
	case port := <-found:
		return port, nil
	case text := <-said:
		if strings.Contains(text, "Address already in use") {
			return "", fmt.Errorf("%s: %w:\n%s", command.Path, errPortTaken, text)
		}
		return "", fmt.Errorf("%s ended before it was ready:\n%s", command.Path, text)
	case <-time.After(patience):
		return "", fmt.Errorf("%s was not ready within %s", command.Path, patience)
	}
}

// post sends a value as JSON and reads the answer into another.
func post(t testing.TB, address string, value, into any) {
	t.Helper()
	body, err := json.Marshal(value)
	if err != nil {
		t.Fatal(err)
	}
	answer, err := (&http.Client{Timeout: patience}).Post(address, "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer answer.Body.Close()
	if err := json.NewDecoder(answer.Body).Decode(into); err != nil {
		t.Fatalf("%s answered with no JSON: %v", address, err)
	}
}
