package admin

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"pogod/queue"
)

// MaxPush bounds the body of a push: a payload as long as one may be as a JSON string,
// and what stands around it. A longer one is
// refused, and its connection closed, before it was read; so is one over maxBody that the
// budget has nothing left for.
const MaxPush = 16<<20 + maxBody

// maxDelay of a filter: ten years, as of a push.
const maxDelay = 10 * 365 * 24 * 3600 // seconds

// bodyAllowed is bodyBound for a body that is read next, with a share of the budget if it
// is long.
func (s *Server) bodyAllowed(h *fasthttp.RequestHeader) int {
	bound, length := s.bodyBound(h), h.ContentLength()
	if length == -1 { // chunked: nobody knows
		length = bound
	}
	if length <= maxBody || length > bound {
		return bound
	}
	if !s.budget.take(h, length, time.Now()) {
		return maxBody
	}
	return bound
}

// bodyBound returns how long the body of a request may be, from its headers: only a push
// may be long, and only one that is taken by its headers.
func (s *Server) bodyBound(h *fasthttp.RequestHeader) int {
	path, _, _ := bytes.Cut(h.RequestURI(), []byte("?"))
	if !h.IsPost() || !bytes.HasSuffix(path, []byte("/jobs")) || s.queues == nil || s.loopback && !local(string(h.Host())) {
		return maxBody
	}
	if status, _ := foreign(h); status != 0 {
		return maxBody
	}
	if who, _, ok := s.bearer(h); !ok || who.Role < RoleOperate {
		return maxBody
	}
	return MaxPush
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

	options, room := map[string]any{}, queue.MaxOptions
	for name, raw := range parts {
		if halved(raw) {
			return nil, o, fmt.Errorf(`%.40s has half of a surrogate pair, as \ud800 alone, which is no character`, name)
		}
		if name == "payload" {
			continue
		}
		var value any
		if room -= len(raw); room >= 0 {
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

// halved says whether valid JSON escapes half of a surrogate
// pair alone. The decoder would put another character there.
func halved(raw []byte) bool {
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
		if !strings.HasPrefix(string(raw[i+1:min(i+3, len(raw))]), `\u`) || utf16.DecodeRune(first, unit(raw[i+3:])) == unicode.ReplacementChar {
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
