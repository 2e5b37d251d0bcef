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

// maxDelay of a filter: ten years, as of a push.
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
	if !utf8.Valid(body) { // the decoder would put other characters there
		return nil, o, queue.ErrPayloadNotUTF8
	}
	var parts map[string]json.RawMessage
	if json.Unmarshal(body, &parts) != nil || parts == nil {
		return nil, o, errors.New(`the body must be an object {"payload":"...","delay":seconds}, options as you like`)
	}

	options, bytesLeft := map[string]any{}, queue.MaxOptions
	for name, raw := range parts {
		if hasLoneSurrogate(raw) {
			return nil, o, fmt.Errorf(`%.40s has half of a surrogate pair, as \ud800 alone, which is no character`,
				name)
		}
		if name == "payload" {
			continue
		}
		var value any
		if bytesLeft -= len(raw); bytesLeft >= 0 {
			_ = json.Unmarshal(raw, &value) // what stays nil is refused below, with what it must be
		}
		options[name] = value
	}
	if o, err = queue.ParseOptions(options); err != nil {
		return nil, o, err
	}

	text, raw := "", parts["payload"]
	if len(raw) == 0 || raw[0] != '"' || json.Unmarshal(raw, &text) != nil {
		return nil, o, errors.New("payload must be there and be a string: encode other values as JSON into it")
	}
	return []byte(text), o, nil
}

// hasLoneSurrogate says whether valid JSON escapes half of a surrogate
// pair alone. The decoder would put another character there.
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
