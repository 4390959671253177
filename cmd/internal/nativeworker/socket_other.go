//go:build !linux

package nativeworker

import (
	"errors"
	"net/netip"
)

func askKernel(int, netip.AddrPort, netip.AddrPort) (bool, error) {
	return false, errors.ErrUnsupported
}
