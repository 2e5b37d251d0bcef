package config

import "unicode/utf8"

// SocketBeside returns path, which is made from Socket, if a socket can have it. Socket may use all of that length.
// The result is then Socket with mark as its last character.
func (n *Node) SocketBeside(path string, mark rune) string {
	if len(path) <= MaxSocketPath {
		return path
	}
	_, size := utf8.DecodeLastRuneInString(n.Socket)
	return n.Socket[:len(n.Socket)-size] + string(mark)
}
