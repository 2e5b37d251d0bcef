package answers

import (
	"cmp"
	"fmt"

	"pogod/internal/command"
	"pogod/internal/numbered"
	"pogod/internal/tagged"
	"pogod/storage"
)

// record is the last call of a client.
type record struct {
	client  numbered.Client
	number  uint64
	sum     uint64
	at      int64 // on the table's clock
	results []command.Result
}

// The tags of a record. Append-only.
const (
	tagClient  = 1
	tagNumber  = 2
	tagSum     = 3
	tagAt      = 4
	tagResults = 5
)

func (r *record) encode() []byte {
	results := make([]byte, 0, 64)
	for _, result := range r.results {
		results = command.AppendResult(results, result)
	}

	b := make([]byte, 0, 48+len(results)+storage.SealSize)
	b = tagged.Bytes(b, tagClient, r.client[:])
	b = tagged.Uint(b, tagNumber, r.number)
	b = tagged.Uint(b, tagSum, r.sum)
	b = tagged.Uint(b, tagAt, uint64(r.at))
	return tagged.Bytes(b, tagResults, results)
}

func decodeRecord(p []byte) (r record, err error) {
	fields := tagged.Read(p)
	for tag := range fields.Tags() {
		switch tag {
		case tagClient:
			copy(r.client[:], fields.Bytes())
		case tagNumber:
			r.number = fields.Uint()
		case tagSum:
			r.sum = fields.Uint()
		case tagAt:
			r.at = int64(fields.Uint())
		case tagResults:
			r.results, err = decodeResults(fields.Bytes())
		default:
			fields.Unknown(tag)
		}
	}

	if len(p) == 0 {
		err = command.ErrMalformed
	}
	if err = cmp.Or(err, fields.Err()); err != nil {
		return record{}, fmt.Errorf("%w: the answer to a client: %w", storage.ErrCorrupt, err)
	}
	return r, nil
}

func decodeResults(p []byte) (all []command.Result, err error) {
	for len(p) > 0 && err == nil {
		var result command.Result
		result, p, err = command.DecodeResult(p)
		all = append(all, result)
	}
	return all, err
}
