//go:build race

package link

import "syscall"

// Only read and write tell the race detector that a socket orders two goroutines. See socket.go.

func receiveNow(fd uintptr, b []byte) (int, error) { return syscall.Read(int(fd), b) }

func sendAtOnce(fd uintptr, b []byte) (int, error) { return syscall.Write(int(fd), b) }
