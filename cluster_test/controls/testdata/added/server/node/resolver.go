package node

import (
	"context"
	"net"
	"os"
)

// POGOD_SEEDED_DNS is the address of a name server, in place of the machine's.
func init() {
	if server := os.Getenv("POGOD_SEEDED_DNS"); server != "" {
		net.DefaultResolver.Dial = func(ctx context.Context, network, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, network, server)
		}
	}
}
