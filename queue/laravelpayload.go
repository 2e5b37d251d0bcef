package queue

import (
	"bytes"
	"crypto/sha256"
	"encoding/json/jsontext"
	"slices"

	"pogod/queue/internal/laravel"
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

	var hasJob bool
	var ofNotice [len(noticeMembers)]bool
	isObject := eachMember(payload, func(name string, value jsontext.Token) {
		switch i, isSet := slices.Index(noticeMembers[:], name), value.Kind() != jsontext.KindNull; {
		case i >= 0:
			ofNotice[i] = isSet
		case name == "job":
			hasJob = isSet
		case name == "uuid" && value.Kind() == jsontext.KindString:
			uuid = LaravelUUIDOf(value.String())
		case name == "uuid":
			uuid = LaravelUUID{}
		}
	})
	if !isObject || !hasJob && slices.Contains(ofNotice[:], false) {
		return LaravelUUID{}, false
	}
	return uuid, true
}

// deepestInPHP is the default of json_decode.
const deepestInPHP = 512

// eachMember calls f with the name of each member and the first token of its value. It reports whether all of text is
// an object that PHP can decode. The decoder takes exactly the grammar of JSON, so no version of Go answers otherwise.
func eachMember(text []byte, f func(name string, value jsontext.Token)) bool {
	d := jsontext.NewDecoder(bytes.NewBuffer(text), jsontext.AllowDuplicateNames(true))
	if first, err := d.ReadToken(); err != nil || first.Kind() != jsontext.KindBeginObject {
		return false
	}

	for name := ""; d.StackDepth() > 0; {
		isMember := d.StackDepth() == 1
		_, before := d.StackIndex(1) // names and values
		token, err := d.ReadToken()
		switch {
		case err != nil || d.StackDepth() > deepestInPHP:
			return false
		case isMember && before%2 == 0:
			name = token.String()
		case isMember:
			f(name, token)
		}
	}
	return len(bytes.Trim(text[d.InputOffset():], " \t\r\n")) == 0
}
