package site

import (
	"cmp"
	"io"
	"net/http"
	"net/url"
)

// isCrossSite reports whether a page of another origin has caused a request. That includes another port of this machine.
// http.CrossOriginProtection would not do, because it allows every GET request.
func isCrossSite(r *http.Request) bool {
	if r.Header.Get("Origin") == "http://"+r.Host {
		return false
	}
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" {
		return site != "same-origin" && site != "none"
	}
	page := cmp.Or(r.Header.Get("Origin"), r.Referer())
	from, err := url.Parse(page)
	return page != "" && (err != nil || from.Host != r.Host)
}

// confirmationPage lets the user repeat a request from this origin. Its script first leaves the address, because a
// reload may count as the other site's request, and a navigation to the same address with a fragment loads nothing.
const confirmationPage = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>Interleave</title>
<body style="font: 16px/1.5 system-ui, sans-serif; margin: 2em">
<h1>Open the web UI?</h1>
<p>Another site has sent you here. Opening this page starts work on the machine that runs simulate serve.</p>
<button id="confirm" onclick="const to = location.href; history.replaceState(null, '', '?opening'); location.replace(to)">Open</button>
`

func refuseCrossSite(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(http.StatusForbidden)
	_, _ = io.WriteString(w, confirmationPage) // It fails only if the client has gone.
}
