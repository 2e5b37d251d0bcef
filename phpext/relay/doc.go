// Package relay is the protocol between the HTTP process (server/web/front) and the PHP processes.
// Server implements the PHP side. DESIGN.md explains the design.
//
// # Connections
//
// All PHP processes of pages share one unix listener. A front connects to it and waits. A
// PHP process that has nothing to do accepts, and says Hello, and Free. From then on the
// connection carries one request after the other.
//
// # Frames
//
// Integers in the header are little-endian.
//
//	0        4    5
//	+--------+----+-----------+
//	| length | op | bytes ... |       length = 1 + the bytes
//	+--------+----+-----------+
//
// Front to PHP:
//
//	Request  head, body      a whole request; its body is inline or a file
//	Abort    number          the client of the request with that number has gone
//	(end)                    the front has no more requests
//
// PHP to front:
//
//	Hello    generation, pid begins a connection (pid if the node asks); a front uses only the newest generation
//	Free     [outcome]       the process waits: a request can come
//	Info     status, header  an informational answer, such as 103
//	Head     status, header  the answer begins
//	Piece    bytes           of its body
//	End      outcome         the answer is complete
//	Leaving                  the process wants to exit
//
// An outcome is the status, flags, the route and the error of a page. If the client has gone, End may be left out, so
// Free has the outcome.
//
// Requests are counted on each connection, from 1. In heads, integers are uvarints, and a string is
// its length and its bytes. A body in a file is sent as a descriptor, with the first byte of the
// frame (SCM_RIGHTS).
//
// A small page is one write each way:
//
//	front                               PHP process
//	  | -- Request ----------------------> |
//	  | <------- Head, Piece, End, Free -- |
//
// A script that keeps running after its answer sends Free later, as a worker script always does. A
// script that streams sends its pieces when it flushes:
//
//	| -- Request ----------------------> |
//	| <------------------ Head, Piece -- |  flush()
//	| <------------------- Piece, End -- |  fastcgi_finish_request()
//	| <-------------------------- Free -- |  the script has ended, or asks again
//
// A process that must leave says so, and waits until the front closes the connection. A request
// that crossed that frame is served:
//
//	| -- Request --.  .------ Leaving -- |
//	|               \/                   |
//	| <-------------/\---------------->  |
//	| <------- Head, Piece, End, Free -- |
//	| -- (end) ------------------------> |  it exits
package relay
