package nativeworker

import (
	"encoding/binary"
	"errors"
	"net/netip"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// These are the messages of sock_diag(7), as linux/inet_diag.h declares them. Ports and addresses are big-endian.
type (
	socketID struct {
		LocalPort, RemotePort [2]byte
		Local, Remote         [16]byte
		Interface             uint32
		Cookie                uint64
	}
	socketQuery struct {
		Header                 unix.NlMsghdr
		Family, Protocol, _, _ uint8
		States                 uint32
		ID                     socketID
	}
	socketReply struct {
		Header              unix.NlMsghdr
		_, State, _, _      uint8
		ID                  socketID
		_, _, _, UID, Inode uint32
	}
)

// overflowUID stands for every user that has no ID in this process's user namespace.
const overflowUID = 65534

// askKernel is hasSocket. It asks for one socket, whereas reading /proc/net/tcp takes time for all of them, and can skip one
// while others close.
func askKernel(uid int, local, remote netip.AddrPort) (bool, error) {
	if uid == overflowUID {
		if ids, _ := os.ReadFile("/proc/self/uid_map"); !strings.HasSuffix(string(ids), " 4294967295\n") {
			return false, errors.ErrUnsupported
		}
	}
	query := socketQuery{Family: unix.AF_INET6, Protocol: unix.IPPROTO_TCP, ID: socketID{Cookie: ^uint64(0)}} // any cookie
	query.Header = unix.NlMsghdr{Len: uint32(binary.Size(query)), Type: unix.SOCK_DIAG_BY_FAMILY, Flags: unix.NLM_F_REQUEST}
	if local.Addr().Is4() {
		query.Family = unix.AF_INET
	}
	binary.BigEndian.PutUint16(query.ID.LocalPort[:], local.Port())
	binary.BigEndian.PutUint16(query.ID.RemotePort[:], remote.Port())
	copy(query.ID.Local[:], local.Addr().AsSlice())
	copy(query.ID.Remote[:], remote.Addr().AsSlice())

	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return false, err
	}
	kernel := os.NewFile(uintptr(fd), "sock_diag")
	defer kernel.Close()
	if err := binary.Write(kernel, binary.NativeEndian, query); err != nil {
		return false, err
	}
	var reply socketReply // An error is longer than that, because it repeats the query.
	if err := binary.Read(kernel, binary.NativeEndian, &reply); err != nil {
		return false, err
	}
	if reply.Header.Type != unix.SOCK_DIAG_BY_FAMILY { // A missing socket and a missing kernel module give the same error.
		return false, errors.ErrUnsupported
	}
	// The state matters: the kernel gives a closed socket the user 0, and answers with a listener if it finds no connection.
	return reply.State == unix.BPF_TCP_ESTABLISHED && int(reply.UID) == uid, nil
}
