package queuejson

import (
	"bytes"
	"strings"
	"testing"
)

func TestAppendInPiecesGivesTheSameJSON(t *testing.T) {
	t.Parallel()
	const hard = "é<\u2028😀\x01\n\\" + `"payload":"`
	for shift := range len(hard) {
		long := strings.Repeat("x", shift) + strings.Repeat(hard, longest/len(hard)+1)
		jobs := []JobStatus{{Name: hard, Payload: long}, {Reason: hard}, {Payload: hard}}
		want, _ := appendWhole([]byte("head"), jobs)

		got, err := Append([]byte("head"), jobs, Payloads(jobs, func(j *JobStatus) *string { return &j.Payload })...)
		if err != nil || !bytes.Equal(got, want) || cap(got) != len(got) {
			t.Fatalf("shifted by %d: %d bytes in room for %d, not %d: %v", shift, len(got), cap(got), len(want), err)
		}
	}
}
