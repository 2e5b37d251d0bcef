package admin

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"pogod/queue"
)

// MaxPush bounds the body of a push: the longest payload as a JSON string, and its options.
// A longer body is refused unread, and its connection is closed.
const MaxPush = 16<<20 + maxBody

// maxValues bounds the keys and values in the body of a push, at any depth. Decoded, each takes many times
// its bytes. A push with all options, and its lists at their limits, has far fewer.
const maxValues = 10_000

// maxDelay is the largest age in a filter: ten years, like the longest delay of a push.
const maxDelay = 10 * 365 * 24 * 3600 // seconds

func (s *Server) push(c *call) (any, error) {
	payload, options, err := readJob(c.body)
	if err != nil {
		return nil, badRequest("%v", err)
	}
	pushed, err := s.service.PushWith(c.ctx, c.name, payload, options)
	return Pushed{c.name, pushed.ID.String(), pushed.Duplicate}, refused(c.subject, err)
}

// readJob reads the body of a push.
func readJob(body []byte) (payload []byte, o queue.PushOptions, err error) {
	if !utf8.Valid(body) { // the decoder would replace the invalid bytes
		return nil, o, queue.ErrPayloadNotUTF8
	}
	if hasMoreValues(body, maxValues) {
		return nil, o, fmt.Errorf("the body has more than %d keys and values, which no push needs: "+
			"send the job's data as one string in payload", maxValues)
	}
	var parts map[string]json.RawMessage
	if json.Unmarshal(body, &parts) != nil || parts == nil {
		return nil, o, errors.New(`the body must be an object {"payload":"...","delay":seconds}, with any options`)
	}

	options, bytesLeft := map[string]any{}, queue.MaxOptions
	for name, raw := range parts {
		if hasLoneSurrogate(raw) {
			return nil, o, fmt.Errorf(`%.40s has half of a surrogate pair, such as a lone \ud800, which is not valid`,
				name)
		}
		if name == "payload" {
			continue
		}
		var value any
		if bytesLeft -= len(raw); bytesLeft >= 0 {
			_ = json.Unmarshal(raw, &value) // a value that stays nil is refused below, with its expected type
		}
		options[name] = value
	}
	if o, err = queue.ParseOptions(options); err != nil {
		return nil, o, err
	}

	text, raw := "", parts["payload"]
	if len(raw) == 0 || raw[0] != '"' || json.Unmarshal(raw, &text) != nil {
		return nil, o, errors.New("payload is required, and must be a string: encode other values as JSON first")
	}
	return []byte(text), o, nil
}

// hasMoreValues reports whether JSON has more than limit keys and values inside it. It counts the signs
// that come before them, and allocates nothing.
func hasMoreValues(text []byte, limit int) bool {
	quoted := false
	for i := 0; i < len(text) && limit >= 0; i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case quoted && c == '\\':
			i++ // what is escaped
		case !quoted && (c == '{' || c == '[' || c == ',' || c == ':'):
			limit--
		}
	}
	return limit < 0
}

// hasLoneSurrogate reports whether valid JSON has an escape for only half of a surrogate pair. The
// decoder would replace it with another character.
func hasLoneSurrogate(raw []byte) bool {
	for i := 0; i < len(raw); i++ {
		if raw[i] != '\\' {
			continue
		}
		i++ // what is escaped
		if raw[i] != 'u' {
			continue
		}

		first := unit(raw[i+1:])
		i += 4
		if !utf16.IsSurrogate(first) {
			continue
		}
		if !bytes.HasPrefix(raw[i+1:], []byte(`\u`)) ||
			utf16.DecodeRune(first, unit(raw[i+3:])) == unicode.ReplacementChar {
			return true
		}
		i += 6
	}
	return false
}

// unit reads four hexadecimal digits.
func unit(digits []byte) rune {
	n, _ := strconv.ParseUint(string(digits[:4]), 16, 16) // they are digits, in a valid string
	return rune(n)
}
