// Package front is the HTTP process. It handles connections, TLS, HTTP/2, files, the access log,
// and fast and slow clients. PHP processes run the scripts, each one request at a time, and package
// relay is the protocol to them. DESIGN.md says how they are shielded from slow clients.
package front
