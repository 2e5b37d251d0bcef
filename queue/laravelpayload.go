package queue

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"pogod/queue/internal/laravel"
	"pogod/queue/internal/phpjson"
)

// The indexes of Laravel's failed jobs follow from what this file says of a payload. So a change of that needs a rule.

// LaravelUUID stands for the UUID in a payload of Laravel, which may have any length. The zero value means none.
type LaravelUUID = laravel.UUID

// LaravelUUIDOf returns the LaravelUUID for a text.
func LaravelUUIDOf(text string) LaravelUUID {
	sum := sha256.Sum256([]byte(text))
	return LaravelUUID(sum[:len(LaravelUUID{})])
}

// The package's LateFailure wraps a payload in these.
const lateBegin, lateEnd = `{"pogodFailure":"`, `,"job":null}`

// noticeMembers are those by which the package knows a failure notice.
var noticeMembers = [...]string{"id", "queue", "reason", "failed_at"}

// readLaravels reports whether the package for Laravel can retry a payload: it names a job, or is a failure notice.
func readLaravels(payload []byte) (uuid LaravelUUID, is bool) {
	if inner, ok := bytes.CutSuffix(payload, []byte(lateEnd)); ok && bytes.HasPrefix(payload, []byte(lateBegin)) {
		payload = slices.Concat(inner, []byte("}"))
	}

	var quotedUUID []byte
	var hasJob bool
	var ofNotice [len(noticeMembers)]bool
	isObject := phpjson.Members(payload, func(name, value []byte) {
		name, _ = phpjson.Text(name)
		switch i, isSet := slices.Index(noticeMembers[:], string(name)), string(value) != "null"; {
		case i >= 0:
			ofNotice[i] = isSet
		case string(name) == "job":
			hasJob = isSet
		case string(name) == "uuid":
			quotedUUID = value
		}
	})
	if !isObject || !hasJob && slices.Contains(ofNotice[:], false) {
		return LaravelUUID{}, false
	}

	if text, ok := phpjson.Text(quotedUUID); ok {
		uuid = LaravelUUIDOf(string(text))
	}
	return uuid, true
}
