package admin

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"unicode/utf8"

	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/queue/client"
)

// MaxPush is room for the longest payload as a JSON string, and common options.
const MaxPush = 16<<20 + maxBody

// maxValues bounds the keys and values in the body of a push, at any depth. Decoded, each takes many times
// its bytes. A push with all options, and its lists at their limits, has fewer.
const maxValues = 20_000

// maxDelay is the largest age in a filter: ten years, like the longest delay of a push.
const maxDelay = 10 * 365 * 24 * 3600 // seconds

// PushedMany is the answer to a push of several jobs.
type PushedMany struct {
	Queue     string   `json:"queue"`
	IDs       []string `json:"ids"`                 // in the order of the payloads
	Duplicate bool     `json:"duplicate,omitempty"` // nothing was pushed: those jobs had the key already
}

func (s *Server) push(c *call) (any, error) {
	payload, options, err := readJob(c.body)
	if err != nil {
		return nil, badArgument(err)
	}
	options.Origin = c.origin()
	pushed, err := s.service.PushWith(c.ctx, c.name, payload, options)
	return Pushed{c.name, pushed.ID.String(), pushed.Duplicate}, refused(c.subject, err)
}

func (s *Server) pushMany(c *call) (any, error) {
	payloads, options, err := readJobs(c.body)
	if errors.Is(err, errManyValues) {
		return nil, refused(c.subject, client.ErrTooMany)
	}
	if err != nil {
		return nil, badArgument(err)
	}
	options.Origin = c.origin()
	pushed, err := s.service.PushMany(c.ctx, c.name, payloads, options)
	return PushedMany{c.name, pushed.IDs(), pushed.Duplicate}, refused(c.subject, err)
}

// OriginHeader is where Pogod\Client names the page or script that pushes, percent-encoded; see queue.ParseOrigin.
const OriginHeader = "Pogod-Origin"

// origin is what the caller says about itself, or else its token. No push is refused for that header.
func (c *call) origin() command.Origin {
	said, _ := url.PathUnescape(string(c.http.Request.Header.Peek(OriginHeader))) // "" if it is malformed
	if o := client.ParseOrigin(said); o.Kind != 0 {
		return o
	}
	return client.TokenOrigin(c.who.Name)
}

// readJob reads the body of a push.
func readJob(body []byte) ([]byte, client.PushOptions, error) {
	p, err := readPush(body, "payload", `"..."`)
	if err != nil {
		return nil, p.options, err
	}
	payload, err := p.payload()
	return payload, p.options, err
}

// readJobs reads the body of a push of several jobs.
func readJobs(body []byte) ([][]byte, client.PushOptions, error) {
	p, err := readPush(body, "payloads", `["..."]`)
	if err != nil {
		return nil, p.options, err
	}

	var texts []*string
	if json.Unmarshal(p.data, &texts) != nil || texts == nil || slices.Contains(texts, nil) {
		return nil, p.options, errors.New("payloads is required, and must be a list of strings")
	}
	payloads := make([][]byte, len(texts))
	for i, text := range texts {
		if payloads[i], err = decoded("payload "+strconv.Itoa(i), *text, p.base64); err != nil {
			return nil, p.options, err
		}
	}
	return payloads, p.options, nil
}

// pushBody is what the bodies of both pushes have in common.
type pushBody struct {
	data    json.RawMessage // the payload or the payloads
	base64  bool
	options client.PushOptions
}

// payload reads the data of a single job.
func (p pushBody) payload() ([]byte, error) {
	var text *string
	if json.Unmarshal(p.data, &text) != nil || text == nil {
		return nil, errors.New("payload is required, and must be a string: encode other values as JSON first")
	}
	return decoded("payload", *text, p.base64)
}

var errManyValues = fmt.Errorf("the body has more than %d keys and values, which no push needs: "+
	"send the job's data as one string in payload", maxValues)

// readPush reads a body whose data is in the member key. example shows that member's form, for an error.
func readPush(body []byte, key, example string) (p pushBody, err error) {
	if !utf8.Valid(body) { // the decoder would replace the invalid bytes
		return p, queue.ErrPayloadNotUTF8
	}
	if jsontext.HasMoreValues(body, maxValues) {
		return p, errManyValues
	}
	var parts map[string]json.RawMessage
	if json.Unmarshal(body, &parts) != nil || parts == nil {
		return p, fmt.Errorf(`the body must be an object {%q:%s,"delay":seconds}, with any options`, key, example)
	}
	return pushOf(parts, key)
}

// pushOf reads the members of a body whose data is in the member key.
func pushOf(parts map[string]json.RawMessage, key string) (p pushBody, err error) {
	options, bytesLeft := map[string]any{}, client.MaxOptions
	for name, raw := range parts {
		if jsontext.HasLoneSurrogate(raw) {
			return p, loneSurrogate(name)
		}

		switch name {
		case key:
			p.data = raw
		case "base64":
			if json.Unmarshal(raw, &p.base64) != nil {
				return p, errors.New("base64 must be true or false")
			}
		default:
			if bytesLeft -= len(raw); bytesLeft < 0 {
				return p, client.ErrLongOptions
			}
			var value any
			_ = json.Unmarshal(raw, &value) // a value that stays nil is refused below, with its expected type
			options[name] = value
		}
	}
	p.options, err = client.ParseOptions(options)
	return p, err
}

func loneSurrogate(name string) error {
	return fmt.Errorf(`%.40s has half of a surrogate pair, such as a lone \ud800, which is not valid`, name)
}

// decoded returns the bytes of a text that may be in base64.
func decoded(name, text string, inBase64 bool) ([]byte, error) {
	if !inBase64 {
		return []byte(text), nil
	}
	b, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, fmt.Errorf("%s is not base64: %w", name, err)
	}
	return b, nil
}
