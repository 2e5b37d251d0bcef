package instance

import (
	"errors"
	"net"
	"slices"
	"strconv"

	"pogod/server/config"
)

// Listen has the addresses of an instance.
type Listen struct{ Web, Websocket, Admin, Cluster string }

// firstPort is ten above the default of [web] listen.
const firstPort = 8090

// freeListen returns four ports in a row that are not in use, and that no other node would use when it starts. It goes
// in steps of ten, so that each keeps the last digit of its default.
func freeListen(others []*config.Config, inUse func(address string) bool) (Listen, error) {
	configured := portsOf(others)
	isTaken := func(address string) bool { return configured[portOf(address)] || inUse(address) }

	for port := firstPort; port+3 < 1<<16; port += 10 {
		at := func(offset int) string { return "127.0.0.1:" + strconv.Itoa(port+offset) }
		if !slices.ContainsFunc([]string{at(0), at(1), at(2), at(3)}, isTaken) {
			return Listen{Web: at(0), Websocket: at(1), Admin: at(2), Cluster: at(3)}, nil
		}
	}
	return Listen{}, errors.New("this machine has no four free ports in a row")
}

func portsOf(nodes []*config.Config) map[string]bool {
	ports := map[string]bool{}
	for _, c := range nodes {
		for _, address := range []string{c.Web.Listen, c.Websocket.Listen, c.Admin.Listen, c.Cluster.Listen} {
			ports[portOf(address)] = true
		}
		for _, l := range c.Web.Listeners() {
			ports[portOf(l.Address)] = true
		}
	}
	return ports
}

func portOf(address string) string {
	_, port, _ := net.SplitHostPort(address) // the configuration has checked it
	return port
}
