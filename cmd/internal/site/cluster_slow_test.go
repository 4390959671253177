//go:build slow && unix

package site

import (
	"strings"
	"testing"
)

// A user moves a crash by one event, which turns a commit into an abort, and then undoes it.
func TestClusterMoveCrash(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=cluster")
	p.Wait(shows(".answer", "and then commits"))
	p.Wait(shows(".node.down", "Its memory and locks are lost"))
	p.Wait(shows(".state.doubt", "and locks account"))
	audit(t, p)

	p.Click("#previous-event")
	stepTo(t, p, "ArrowLeft", "decides to commit")
	press(p, ".nodes", "Move crash here")
	p.Wait(shows(".answer", "and then aborts"))
	p.Wait(shows(".event", "has not yet reached any log"))
	p.Wait(`document.activeElement.closest('.node') !== null`)

	// The address restores the run and the cursor, and the Back button the run before.
	p.Click("#next-event")
	stepTo(t, p, "Enter", "wins the election")
	p.Wait(`Math.abs(parseFloat(new URLSearchParams(location.hash).get('at')) - parseFloat(document.querySelector('.clock b').innerText)) < 0.001`)
	var address string
	p.Eval("location.href", &address)
	p.Eval("void history.back()", nil)
	p.Wait(shows(".answer", "and then commits"))
	p.Open("about:blank")
	p.Open(strings.Replace(address, "#view=cluster&", "#", 1) + "&view=cluster") // In this order, the link matches no saved run.
	p.Wait(shows(".event", "Its log has no decision") + ` && !document.querySelector('[role=alert]')`)

	press(p, ".node.down", "Restart now")
	p.Wait(`!document.querySelector('.node.down')`)
	press(p, ".faults", "Undo")
	p.Wait(shows(".answer", "all participants vote yes") + " && " + shows(".command", "--failure-detection"))
	p.Wait(`document.activeElement.id === 'next-event'`)
	press(p, "[data-node=n2]", "Partition")
	p.Wait(shows("[data-node=n2]", "cut off") + " && " + shows(".command", "partition:n2@"))
	p.Wait(shows(".legend", "The list at the bottom moves"))

	// A node that is removed takes its faults with it.
	chooseFromMenu(p, "Nodes", "1")
	p.Wait(`document.querySelectorAll('.node').length === 1 && !document.querySelector('.faults, [role=alert]')`)
}
