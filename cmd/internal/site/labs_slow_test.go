//go:build slow && unix

package site

import (
	"strings"
	"testing"
)

func TestLabs(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=labs&lab=two-transfers")
	p.Wait(shows("h1", "Do both transfers commit?"))
	if text := p.Text(".labs main"); strings.Contains(text, "deadlock detected") || strings.Contains(text, "Explanation") {
		t.Errorf("the result is shown before the run:\n%s", text)
	}

	p.Click(".answers label:nth-child(2)")
	runLab(t, p, "two-transfers")
	p.Wait(shows(".answers label:has(:checked)", "Your prediction"))
	p.Wait(shows(".answers .happened", "No, one is aborted"))
	p.Wait(shows(".trace .waits", "waits for B"))
	p.Wait(shows(".trace .bad", "deadlock detected"))
	p.Wait(shows(".explanation", "The database aborts one"))
	audit(t, p)

	// In a new tab, a link without the field result restores the prediction and the case, but not the result. The browser
	// remembers that the lab is done.
	p.Click(".selector button:nth-child(2)")
	var address string
	p.Eval("location.href", &address)
	if want := "#view=labs&lab=two-transfers&prediction=2&result=shown&case=same+order"; !strings.HasSuffix(address, want) {
		t.Errorf("the address is %s, want %s", address, want)
	}
	p.Eval("sessionStorage.clear()", nil)
	p.Open("about:blank")
	p.Open(strings.Replace(address, "&result=shown", "", 1))
	p.Wait(shows(".answers label:has(:checked)", "Yes, after one waits"))
	p.Wait(shows(".selector [aria-pressed=true]", "same order"))
	p.Wait(`document.querySelector('.list [aria-current] .done') !== null && document.querySelector('.findings') === null`)

	// The next lab has schedules. Its link to the Schedule view keeps the protocol's parameters.
	p.Click(".labs footer a")
	runLab(t, p, "conversion-deadlock")
	p.Click(".selector button:nth-child(3)")
	p.Click(".run a.button")
	p.Wait(shows(".schedule .command", "update-lock=u"))

	// This one simulates SQL scripts on Raft, with a crash.
	visit(p, "view=labs&lab=crash")
	runLab(t, p, "crash")
	p.Resize(390, 800)
	p.Wait(`document.documentElement.scrollWidth <= innerWidth`)
	audit(t, p)

	visit(p, "view=labs&lab=nothing")
	p.Wait(shows("[role=alert]", "No lab is named “nothing”"))
}
