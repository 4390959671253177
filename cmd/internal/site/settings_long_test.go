//go:build long && unix

package site

import (
	"strings"
	"testing"
)

// varies returns a JavaScript condition: the controls under Vary show these settings, where "" stands for none.
func varies(names ...string) string {
	return "JSON.stringify([...document.querySelectorAll('.plan .varied')].map(e => e.value)) === " + quote(`["`+strings.Join(names, `","`)+`"]`)
}

func TestSettings(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl,occ&distribution=zipfian&theta=0,0.9&nodes=2&"+tinyRuns)
	p.Wait(experimentDone + " && " + shows("#form-run", "Run 4 simulations"))
	p.Wait("document.querySelector('#form-keys').placeholder === '100000'")
	p.Wait(shows(".others li", "Nodes"))

	t.Log("An error stands beside its field, and the link keeps the invalid text.")
	enter(p, "#form-clients", "many")
	p.Wait(shows(".fields .problem", `“Clients”: "many" is not allowed`))
	p.Wait("document.querySelector('#form-clients').ariaInvalid === 'true'")
	waitForFields(p, "clients=many", "machines=2", "theta=0,0.9")
	audit(t, p)
	enter(p, "#form-clients", "128,256")
	waitForFields(p, "clients=128,256")
	p.Wait(varies("theta", "clients"))
	choose(p, "#form-varied-2", "")
	enter(p, "#form-clients", "8")
	enter(p, "#form-keys", "1,500")
	waitForFields(p, "keys=1500")
	enter(p, "#form-keys", "20,000")
	enter(p, "#form-read", "80")
	waitForFields(p, "clients=8", "keys=20000", "read=80%")
	p.Wait(shows("#form-run", "Run 4 simulations"))

	t.Log("A setting that is no longer varied gets its earlier value back.")
	choose(p, "#form-varied", "keys")
	waitForFields(p, "keys=100,1000,10000,100000", "theta=0.9")
	choose(p, "#form-varied", "theta")
	waitForFields(p, "keys=20000", "theta=0,0.3,0.6,0.9,1.2")

	t.Log("Each task has its own fields.")
	p.Click(".segments button:nth-child(2)")
	waitForFields(p, "command=tune", "theta=0.9", "vary=backoff,backoff-max")
	p.Wait(shows("#form-run", "Run up to 80 simulations"))
	audit(t, p)
	p.Click(".segments button:nth-child(1)")
	waitForFields(p, "command=run", "theta=0,0.3,0.6,0.9,1.2", "vary=", "budget=")

	t.Log("A benchmark without skew varies the clients instead.")
	choose(p, "#form-workload", "queue")
	waitForFields(p, "theta=", "distribution=", "read=", "clients=4,8,16,32,64")
	p.Wait(shows("#form-run", "Run 10 simulations"))

	t.Log("The dialog finds protocols and settings.")
	p.Click(".plan h2 .link")
	p.Click("#choose-2pl-nowait")
	waitForFields(p, "protocol=2pl,occ,2pl-nowait")
	audit(t, p)
	enter(p, ".all-settings [type=search]", "longest")
	p.Wait(shows(".setting", "Default: 100ms"))
	enter(p, "#setting-backoff-max", "5ms")
	waitForFields(p, "backoff-max=5ms")
	audit(t, p)

	t.Log("A latency table replaces only the network, and a spec replaces everything.")
	importText := func(text string) {
		p.Click(".all-settings footer .link")
		p.Eval("void (document.querySelector('.import textarea').value = "+quote(text)+")", nil)
		audit(t, p)
		p.Click(".import .button")
		p.Wait("!document.querySelector('.import')")
	}
	importText("zone,a,b\na,1,80\nb,80,1\n")
	waitForFields(p, "network=rtt:a=1/80;b=80/1", "backoff-max=5ms")
	importText("protocol: to\nworkload: queue\nreplication: none\nrequests: 20\nwarmup: 0s\nmpl: 2\n")
	waitForFields(p, "protocol=to", "mpl=2", "network=", "backoff-max=")
	p.Click(".all-settings .primary")
	p.Wait("!document.querySelector('dialog')")

	p.Click("[aria-label='Remove Multiprogramming level']")
	waitForFields(p, "mpl=", "protocol=to")
}

func TestVaryTwoSettings(t *testing.T) {
	t.Parallel()
	p := native.open(t, "command=run&protocol=2pl&distribution=zipfian&theta=0,0.9&read=0.1,0.9&keys=500&"+tinyRuns)
	p.Wait(experimentDone + " && " + varies("theta", "read"))
	p.Wait("document.querySelector('#form-values-2').value === '10%, 90%'")
	p.Wait("!document.querySelector('#form-read, #form-varied [value=read], #form-varied-2 [value=theta]')")
	audit(t, p)
	enter(p, "#form-values-2", "most")
	p.Wait(shows(".values .problem", "Share of reads"))
	enter(p, "#form-values-2", "10, 50, 90")
	p.Wait(shows("#form-run", "Run 6 simulations"))

	t.Log("A search varies neither setting, and both return afterwards.")
	p.Click(".segments button:nth-child(2)")
	waitForFields(p, "command=tune", "theta=0.9", "read=")
	p.Click(".segments button:nth-child(1)")
	waitForFields(p, "theta=0,0.9", "read=10%, 50%, 90%")
	p.Wait(varies("theta", "read"))

	t.Log("Each control restores its own setting, and the second takes the place of the first.")
	choose(p, "#form-varied-2", "keys")
	waitForFields(p, "theta=0,0.9", "read=", "keys=100,1000,10000,100000")
	choose(p, "#form-varied", "")
	p.Wait(varies("keys", ""))
	choose(p, "#form-varied-2", "clients")
	waitForFields(p, "theta=0.9", "clients=4,8,16,32,64")
	p.Click("#form-peak")
	p.Wait(varies("keys", ""))
	choose(p, "#form-varied", "")
	p.Wait(varies(""))
	waitForFields(p, "keys=500", "clients=peak")

	t.Log("A third swept setting stays in its field until a control is free.")
	visit(p, "command=run&protocol=2pl&distribution=zipfian&theta=0,0.9&clients=2,4&shards=1,2&"+tinyRuns)
	p.Wait(varies("theta", "clients") + " && " + shows("#form-run", "Run 8 simulations"))
	p.Wait("document.querySelector('#form-shards').value === '1, 2'")
	choose(p, "#form-workload", "queue")
	p.Wait(varies("clients", "shards"))

	t.Log("The preset of the map fills both controls.")
	p.Click(".presets button:nth-child(2)")
	// The page itself clicks Stop, since the runs could finish before a click of the test arrives.
	p.Wait(varies("theta", "read") + " && " + shows(".status.running", "finished") + " && !document.querySelector('.head .status button').click()")
	p.Wait(shows("#form-run", "Run at least 144 simulations"))
}
