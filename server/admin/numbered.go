package admin

import (
	"bytes"
	"encoding/hex"
	"errors"
	"hash/crc32"
	"strconv"
	"time"

	"github.com/valyala/fasthttp"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/server/api"
	"pogod/server/call"
)

var (
	errCallHeader = call.BadRequest("%s must have the client's id in 32 hexadecimal digits, a blank, and a number "+
		"from 1 on; only below %s, it must also have the milliseconds since the first try", api.CallHeader, api.RepeatPrefix)
	errNotNumbered = call.BadRequest("this operation cannot be numbered or repeated")

	// errUndecided is for a repeat that its handler has answered without the log.
	errUndecided = call.NewProblem(fasthttp.StatusConflict, numbered.ErrForgotten.Error()).
			WithCode(int(command.Failure), numbered.ErrForgotten)
)

// cutRepeat gives a repeat the path of its first try, and reports whether the request is one.
func cutRepeat(uri *fasthttp.URI) bool {
	rest, isRepeat := bytes.CutPrefix(uri.PathOriginal(), []byte(api.RepeatPrefix))
	if isRepeat {
		uri.SetPath(api.PlainPrefix + string(rest))
	}
	return isRepeat
}

// runNumbered runs a handler, with the number of the call if that has one.
func (c *incoming) runNumbered(h call.Handler) error {
	header := c.HTTP.Request.Header.Peek(api.CallHeader)
	switch {
	case len(header) == 0 && !c.isRepeat:
		return h.Run(&c.Call)
	case !c.Route.Numbered:
		return errNotNumbered
	case !c.readNumber(header):
		return errCallHeader
	}

	c.Ctx = numbered.With(c.Ctx, &c.number)
	err := h.Run(&c.Call)
	if err == nil && c.isUndecided() {
		return errUndecided
	}
	return err
}

// isUndecided reports whether an earlier try may have had an effect that this one has not learnt of.
func (c *incoming) isUndecided() bool { return c.isRepeat && !c.number.IsDecided }

func (c *incoming) readNumber(header []byte) (ok bool) {
	n := &c.number
	id, rest, _ := bytes.Cut(header, []byte(" "))
	number, age, hasAge := bytes.Cut(rest, []byte(" "))
	if len(id) != hex.EncodedLen(len(n.Client)) || hasAge != c.isRepeat {
		return false
	}

	var errNumber, errAge error
	_, errID := hex.Decode(n.Client[:], id)
	n.Number, errNumber = strconv.ParseUint(string(number), 10, 64)
	if hasAge {
		n.Age, errAge = readAge(string(age), c.HTTP.Time())
	}

	n.Sum = crc32.Update(crc32.ChecksumIEEE(c.HTTP.Path()), crc32.IEEETable, c.Body)
	n.OfJob = bytes.HasPrefix(c.HTTP.Request.Header.Peek(api.OriginHeader), []byte("job%20"))
	return errors.Join(errID, errNumber, errAge) == nil && n.Number > 0
}

func readAge(millis string, arrival time.Time) (func() time.Duration, error) {
	age, err := strconv.ParseUint(millis, 10, 40)
	return func() time.Duration { return time.Duration(age)*time.Millisecond + time.Since(arrival) }, err
}
