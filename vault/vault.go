// Package vault is the state machine of the nodes' own secrets: certificates, their keys, and what orders them. No PHP
// function, API or listing reads it.
//
//	vault            "revision"    the number of changes so far, 8 bytes, big-endian
//	vault-secrets    key           its value
//
// A change names the revision that its proposer has read, and is refused if there was another change since. So nodes
// can decide on what they have read, without a lock. Changes are rare, and nothing is kept in memory.
package vault

import (
	"bytes"
	"encoding/binary"

	"pogod/internal/command"
	"pogod/storage"
)

// Level is the feature level that has the vault.
const Level = 2

// The limits. They are part of the replicated rules.
const (
	MaxKeys       = 1000
	MaxKeyBytes   = 2 << 10
	MaxValueBytes = 32 << 10
)

var (
	topBucket     = []byte("vault")
	secretsBucket = []byte("vault-secrets")
	revisionKey   = []byte("revision")
)

// Apply applies a SetSecret. An empty payload deletes the key.
func Apply(tx *storage.Tx, c *command.Command) (command.Result, error) {
	if c.Key == "" || len(c.Key) > MaxKeyBytes || len(c.Payload) > MaxValueBytes {
		return command.Result{Code: command.TooLarge}, nil
	}
	if at, err := revision(tx); err != nil || at != c.Number {
		return command.Result{Code: command.Unmet}, err
	}
	if others, err := countOthers(tx, c.Key); err != nil || others >= MaxKeys && len(c.Payload) > 0 {
		return command.Result{Code: command.Full}, err
	}

	if err := set(tx, []byte(c.Key), c.Payload); err != nil {
		return command.Result{}, err
	}
	next := binary.BigEndian.AppendUint64(nil, c.Number+1)
	return command.Result{Code: command.Accepted}, tx.Put(topBucket, revisionKey, next)
}

func set(tx *storage.Tx, key, value []byte) error {
	b, err := tx.Bucket(secretsBucket)
	if err != nil {
		return err
	}
	if len(value) == 0 {
		return b.Delete(key)
	}
	return b.Put(key, bytes.Clone(value))
}

func countOthers(tx *storage.Tx, key string) (others int, err error) {
	err = tx.Each(secretsBucket, func(k, _ []byte) error {
		if string(k) != key {
			others++
		}
		return nil
	})
	return others, err
}

func revision(tx *storage.Tx) (uint64, error) {
	b, err := tx.Bucket(topBucket)
	if err != nil {
		return 0, err
	}
	stored, err := b.Get(revisionKey)
	if err != nil || stored == nil {
		return 0, err
	}
	if len(stored) != 8 {
		return 0, storage.ErrCorrupt
	}
	return binary.BigEndian.Uint64(stored), nil
}
