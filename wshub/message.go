package wshub

import (
	"encoding/json"
	"strconv"
	"unicode/utf8"
)

// request is a message of a client. Data is an object, or that object in a string.
type request struct {
	Event   string          `json:"event"`
	Channel string          `json:"channel"`
	Data    json.RawMessage `json:"data"`
}

// requestData is the data of pusher:subscribe, pusher:unsubscribe and pusher:signin.
type requestData struct {
	Channel     string       `json:"channel"`
	Auth        string       `json:"auth"`
	ChannelData string       `json:"channel_data"`
	UserData    string       `json:"user_data"`
	Recover     *recoverData `json:"recover"`
}

// unquote returns the text of a JSON string, and any other value as it is written.
func unquote(value json.RawMessage) []byte {
	if !hasPrefix(value, `"`) {
		return value
	}
	var text string
	_ = json.Unmarshal(value, &text) // it was read once, with the object around it
	return []byte(text)
}

// appendEvent appends the frame of an event: {"event","channel","data"}, with the data as a string. An empty channel
// is left out.
func appendEvent[S ~string | ~[]byte](b []byte, event, channel, data S) []byte {
	return appendEventOf(b, event, channel, data, "")
}

// appendEventOf is appendEvent with the sender's user_id, unless user is empty.
func appendEventOf[S ~string | ~[]byte](b []byte, event, channel, data S, user string) []byte {
	at := len(b)
	b = append(b, make([]byte, maxHeader)...) // the length is known when all is written
	b = append(b, `{"event":`...)
	b = appendString(b, event)
	if len(channel) > 0 {
		b = append(b, `,"channel":`...)
		b = appendString(b, channel)
	}
	b = append(b, `,"data":`...)
	b = appendString(b, data)
	if user != "" {
		b = append(b, `,"user_id":`...)
		b = appendString(b, user)
	}
	b = append(b, '}')
	payload := b[at+maxHeader:]
	head := appendHeader(b[at:at], opText, len(payload)) // never longer than the space for it
	return append(b[:at+len(head)], payload...)
}

// errorFrame returns a pusher:error. Code 0 is sent as null, for errors that have no code in Pusher's protocol.
// Unlike all other data, this is an object and not a string: the Swift SDK reads nothing else.
func errorFrame(code int, message string) []byte {
	number := "null"
	if code != 0 {
		number = strconv.Itoa(code)
	}
	text := appendString([]byte(`{"event":`), "pusher:error")
	text = appendString(append(text, `,"data":{"code":`+number+`,"message":`...), message)
	return appendFrame(nil, opText, append(text, "}}"...))
}

const hexDigits = "0123456789abcdef"

// appendString appends a JSON string. What is not UTF-8 becomes U+FFFD: a text frame that is
// not UTF-8 would end the client's connection.
func appendString[S ~string | ~[]byte](b []byte, s S) []byte {
	b = append(b, '"')
	from := 0

	for i := 0; i < len(s); {
		c := s[i]
		if c >= ' ' && c < utf8.RuneSelf && c != '"' && c != '\\' {
			i++
			continue
		}
		if c >= utf8.RuneSelf {
			r, n := utf8.DecodeRuneInString(string(s[i:min(i+utf8.UTFMax, len(s))]))
			if r == utf8.RuneError && n == 1 {
				b = append(append(b, s[from:i]...), "\uFFFD"...)
				from = i + 1
			}
			i += n
			continue
		}

		b = append(b, s[from:i]...)
		switch c {
		case '"', '\\':
			b = append(b, '\\', c)
		case '\n':
			b = append(b, '\\', 'n')
		case '\r':
			b = append(b, '\\', 'r')
		case '\t':
			b = append(b, '\\', 't')
		default:
			b = append(b, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&15])
		}
		i++
		from = i
	}
	return append(append(b, s[from:]...), '"')
}
