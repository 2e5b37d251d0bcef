package relay

import (
	"fmt"
	"os/exec"
	"regexp"
	"slices"
)

// socketLine finds the local address, the peer's address and the process id in a line of ss.
var socketLine = regexp.MustCompile(`(\S+) +(\S+) +users:.*?,pid=(\d+),`)

// Check fails if two of these processes have a direct TCP connection now, on any port. It also fails if one has no
// connection at all, because the kernel's list then proves nothing.
func Check(pids []string) error {
	out, err := exec.Command("ss", "--tcp", "--numeric", "--processes", "state", "established").Output()
	if err != nil {
		return fmt.Errorf("list the connections with ss (Debian: iproute2): %w", err)
	}

	owners, connected := map[[2]string]string{}, map[string]bool{}
	for _, socket := range socketLine.FindAllStringSubmatch(string(out), -1) {
		local, peer, pid := socket[1], socket[2], socket[3]
		if !slices.Contains(pids, pid) {
			continue
		}
		if other, ok := owners[[2]string{peer, local}]; ok && other != pid {
			return fmt.Errorf("two nodes are connected without the delay, between %s and %s", local, peer)
		}
		owners[[2]string{local, peer}] = pid
		connected[pid] = true
	}

	if len(connected) != len(pids) {
		return fmt.Errorf("ss shows connections for only %d of the processes %v", len(connected), pids)
	}
	return nil
}
