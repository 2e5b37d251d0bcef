package web

import (
	"bufio"
	"net"
	"net/http"
)

// Hijack implements http.Hijacker. The access log has 101 for a connection that leaves HTTP.
func (m *measured) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	m.status = http.StatusSwitchingProtocols
	return http.NewResponseController(m.ResponseWriter).Hijack()
}
