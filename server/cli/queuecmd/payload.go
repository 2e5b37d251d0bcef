package queuecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"pogod/internal/textfile"
	"pogod/server/api"
	"pogod/server/cli/ask"
)

// Payloads and the values of signals come from files, which editors and shells save in their own ways.

// readPayload reads one byte more than any push takes, at most. "-" is standard input. flag has named the file.
func readPayload(ctx context.Context, q *ask.Question, flag, file string) ([]byte, error) {
	read := func(r io.Reader) ([]byte, error) { return io.ReadAll(io.LimitReader(r, api.MaxPush+1)) }
	if file == "-" {
		return q.Input(ctx, read)
	}

	f, err := os.Open(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", flag, err)
	}
	defer func() { _ = f.Close() }() // it was only read
	return read(f)
}

// unmarked returns what was read as UTF-8 without a byte order mark. What is no such text, or was not read to its end,
// stays as it is, so that the caller's checks refuse it.
func unmarked(read []byte) []byte {
	text, err := textfile.Unmark(read)
	if err != nil || len(read) > api.MaxPush {
		return read
	}
	return text
}

// asPayload is unmarked for a payload. No JSON may begin with UTF-8's mark, but another payload may need it, such as a
// table for a spreadsheet. That one keeps it, with a warning.
func asPayload(q *ask.Question, read []byte) []byte {
	text := unmarked(read)
	if !bytes.HasPrefix(read, []byte(textfile.Mark)) || len(text) == 0 || json.Valid(text) {
		return text
	}

	fmt.Fprintln(q.Stderr, "the payload is not JSON, so it keeps the byte order mark that it begins with")
	return read
}

// isWideJSON reports whether a payload is JSON that was saved as UTF-16 or UTF-32 without a byte order mark. Other
// payloads may have zero bytes on purpose.
func isWideJSON(payload []byte) bool {
	_, err := textfile.Decode(payload)
	return errors.Is(err, textfile.ErrEncoding) && json.Valid(bytes.ReplaceAll(payload, []byte{0}, nil))
}
