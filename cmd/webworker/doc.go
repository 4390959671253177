// Command webworker is the simulator in a browser, where it runs in a web worker. The worker's script calls
// serve(request), and the simulator calls onProgress(fraction) and finally onResponse(response). Package webapi
// defines the requests.
//
// The script sends one request at a time, because a call from outside would enter the virtual time of a run on Raft.
// To cancel a request, the page terminates the worker.
package main
