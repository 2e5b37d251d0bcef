package functions

import (
	"hash/crc32"
	"sync/atomic"

	"pogod/queue/client"
)

// A framework sends the same options with each job of a class, and reading them costs as much as the rest of a push.

// longestRemembered bounds the options that are remembered, in bytes.
const longestRemembered = 512

// knownOptions remembers some options that were read. The zero value knows none. It is safe for concurrent use.
type knownOptions [256]atomic.Pointer[readOptions]

type readOptions struct {
	text    string
	options client.PushOptions
}

// read is client.ReadOptions. The lists in its result must not be changed.
func (all *knownOptions) read(text []byte) (client.PushOptions, error) {
	if len(text) > longestRemembered {
		return client.ReadOptions(text)
	}

	slot := &all[crc32.ChecksumIEEE(text)%uint32(len(all))]
	if known := slot.Load(); known != nil && known.text == string(text) {
		return known.options, nil
	}

	options, err := client.ReadOptions(text)
	if err == nil {
		slot.Store(&readOptions{string(text), options})
	}
	return options, err
}
