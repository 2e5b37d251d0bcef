package jobs

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"unicode/utf8"

	"pogod/internal/attached"
	"pogod/internal/command"
	"pogod/internal/jsontext"
	"pogod/queue"
	"pogod/queue/client"
	"pogod/server/call"
)

// maxValues bounds the keys and values in the body of a push, at any depth. Decoded, each takes many times
// its bytes. A push with all options, and its lists at their limits, has fewer.
const maxValues = 20_000

// newJob is the body of a push, once it is read.
type newJob struct {
	payload []byte
	options client.PushOptions
}

// newJobs is the body of a push of several jobs, once it is read.
type newJobs struct {
	payloads [][]byte
	options  client.PushOptions
}

func readJob(body []byte) (newJob, error) {
	p, err := readPush(body, "payload", `"..."`)
	if err != nil {
		return newJob{}, err
	}
	payload, err := p.payload()
	return newJob{payload, p.options}, err
}

func readJobs(body []byte) (newJobs, error) {
	p, err := readPush(body, "payloads", `["..."]`)
	if err != nil {
		return newJobs{}, err
	}

	var texts []*jsontext.Bytes
	if json.Unmarshal(p.data, &texts) != nil || texts == nil {
		return newJobs{}, errNoPayloads
	}
	payloads := make([][]byte, len(texts))
	for i, text := range texts {
		if payloads[i], err = p.bytesOf("payload "+strconv.Itoa(i), text, errNoPayloads); err != nil {
			return newJobs{}, err
		}
	}
	return newJobs{payloads, p.options}, p.attached.End()
}

var (
	errNoPayload  = errors.New("payload is required, and must be a string: encode other values as JSON first")
	errNoPayloads = errors.New("payloads is required, and must be a list of strings")
)

// pushBody is what the bodies of both pushes have in common.
type pushBody struct {
	data     jsontext.Raw // the payload or the payloads
	attached attached.Payloads
	base64   bool
	options  client.PushOptions
}

// payload reads the data of a single job.
func (p *pushBody) payload() ([]byte, error) {
	var text *jsontext.Bytes
	if json.Unmarshal(p.data, &text) != nil {
		return nil, errNoPayload
	}
	payload, err := p.bytesOf("payload", text, errNoPayload)
	return payload, cmp.Or(err, p.attached.End())
}

// bytesOf returns a payload of the JSON. For null it returns the next attached one, or else the error missing.
func (p *pushBody) bytesOf(name string, text *jsontext.Bytes, missing error) ([]byte, error) {
	if text != nil {
		return call.Decoded(name, *text, p.base64)
	}
	if payload, ok := p.attached.Take(); ok {
		return payload, nil
	}
	return nil, missing
}

var errManyValues = fmt.Errorf("the body has more than %d keys and values, which no push needs: "+
	"send the job's data as one string in payload", maxValues)

// readPush reads a body whose data is in the member key. example shows that member's form, for an error.
func readPush(body []byte, key, example string) (p pushBody, err error) {
	body, payloads, err := attached.Split(body, command.MaxRecords)
	if err != nil {
		return p, err
	}

	if !utf8.Valid(body) { // the decoder would replace the invalid bytes
		return p, queue.ErrPayloadNotUTF8
	}
	if jsontext.HasMoreValues(body, maxValues) {
		return p, errManyValues
	}
	var parts map[string]jsontext.Raw
	if json.Unmarshal(body, &parts) != nil || parts == nil {
		return p, fmt.Errorf(`the body must be an object {%q:%s,"delay":seconds}, with any options`, key, example)
	}

	p, err = pushOf(parts, key)
	p.attached = payloads
	return p, err
}

// pushOf reads the members of a body whose data is in the member key.
func pushOf(parts map[string]jsontext.Raw, key string) (p pushBody, err error) {
	options, bytesLeft := map[string]any{}, client.MaxOptions
	for name, raw := range parts {
		if jsontext.HasLoneSurrogate(raw) {
			return p, call.LoneSurrogate(name)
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
			if json.Unmarshal(raw, &value) != nil { // a number is out of range
				value = nil // which is refused below, with its expected type
			}
			options[name] = value
		}
	}
	p.options, err = client.ParseOptions(options)
	return p, err
}
