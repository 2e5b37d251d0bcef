// Package relay is the wire between the process that speaks HTTP (phpext/front) and the
// PHP processes, and the PHP process's end of it: Serve. DESIGN.md says why it is so.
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
//	Request  head, body      a whole request; its body, or that it is a file
//	Abort    number          the client of the request with that number has gone
//	(end)                    the front has no more requests
//
// PHP to front:
//
//	Hello    generation         what begins a connection; a front uses the newest generation alone
//	Free                     the last script has ended: a request can come
//	Info     status, header  an answer that comes before the answer: 103
//	Head     status, header  the answer begins
//	Piece    bytes           of its body
//	End                      it is whole
//	Leaving                  the process wants to end
//
// Requests are counted on each connection, from 1. In heads, integers are uvarints, and a
// string is its length and its bytes. A body that is a file is its descriptor, which comes
// with the first byte of the frame (SCM_RIGHTS).
//
// A small page is one write each way:
//
//	front                               PHP process
//	  | -- Request ----------------------> |
//	  | <------- Head, Piece, End, Free -- |
//
// One whose script goes on after its answer is free later, and one that streams has its
// pieces when it flushes:
//
//	| -- Request ----------------------> |
//	| <------------------ Head, Piece -- |  flush()
//	| <------------------- Piece, End -- |  fastcgi_finish_request()
//	| <-------------------------- Free -- |  the script has ended
//
// A process that is to leave says so, and waits until the front ends the connection. A
// request that crossed that frame is served:
//
//	| -- Request --.  .------ Leaving -- |
//	|               \/                   |
//	| <-------------/\---------------->  |
//	| <------- Head, Piece, End, Free -- |
//	| -- (end) ------------------------> |  it exits
package relay
