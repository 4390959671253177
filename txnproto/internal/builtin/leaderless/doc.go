// Package leaderless has the tests that compare its protocols, janus and tapir, with closed forms.
package leaderless
