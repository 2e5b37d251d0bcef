package forming

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
)

// OwnAddress returns advertise, unless that is a wildcard. Then it returns this machine's address on the way to the
// nodes of join, or else its first that is not loopback.
func OwnAddress(ctx context.Context, advertise string, join []string) (string, error) {
	host, port, _ := net.SplitHostPort(advertise) // the configuration has checked it
	if ip, err := netip.ParseAddr(host); host != "" && (err != nil || !ip.Unmap().IsUnspecified()) {
		return advertise, nil
	}

	var own []net.IP
	others, _ := Resolve(ctx, join) // they may not have started yet
	for _, address := range others {
		if route, err := new(net.Dialer).DialContext(ctx, "udp", address); err == nil { // it sends nothing
			own = append(own, route.LocalAddr().(*net.UDPAddr).IP)
			_ = route.Close()
		}
	}
	networks, _ := net.InterfaceAddrs()
	for _, a := range networks {
		if network, ok := a.(*net.IPNet); ok {
			own = append(own, network.IP)
		}
	}

	if i := slices.IndexFunc(own, net.IP.IsGlobalUnicast); i >= 0 {
		return net.JoinHostPort(own[i].String(), port), nil
	}
	return "", errors.New("this machine has no address that other nodes could reach: set [cluster] advertise")
}
