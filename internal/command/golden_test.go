package command

import (
	"bytes"
	"encoding/hex"
	"flag"
	"fmt"
	"math"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

var update = flag.Bool("update", false, "write testdata/golden.txt anew: only when an encoding was added")

const goldenFile = "testdata/golden.txt"

// opNames in the order of their numbers.
var opNames = map[Op]string{
	OpenSession: "OpenSession", EndSession: "EndSession", Define: "Define", Tick: "Tick", Reserve: "Reserve",
	SetTime: "SetTime", SetLevel: "SetLevel", Compare: "Compare", Compared: "Compared",
	Push: "Push", Ack: "Ack", Release: "Release", Fail: "Fail",
	RetryFailed: "RetryFailed", ForgetFailed: "ForgetFailed", PurgeFailed: "PurgeFailed", Count: "Count",
	Pause: "Pause", Resume: "Resume", Clear: "Clear", Delete: "Delete", RetryAll: "RetryAll",
	RemoveQueue: "RemoveQueue",
	PushMany:    "PushMany", Touch: "Touch", DeleteMany: "DeleteMany",
	Fire: "Fire", Skip: "Skip", PauseSchedule: "PauseSchedule", ResumeSchedule: "ResumeSchedule",
	RunSchedule: "RunSchedule", PromoteMany: "PromoteMany", RetryMany: "RetryMany",
	Lock: "Lock", Unlock: "Unlock", ExtendLock: "ExtendLock", SetValue: "SetValue", Increment: "Increment",
	DeleteValue: "DeleteValue", ExtendValue: "ExtendValue", ClearValues: "ClearValues", Read: "Read",
	Postpone: "Postpone", SetLimits: "SetLimits", SetSecret: "SetSecret", Rerun: "Rerun", Correct: "Correct",
	KeepStep: "KeepStep", Sleep: "Sleep", WaitFor: "WaitFor", Signal: "Signal",
	PushChildren: "PushChildren", AwaitChildren: "AwaitChildren", AcceptAhead: "AcceptAhead",
	SweepOutbox: "SweepOutbox", ForgetReceipts: "ForgetReceipts", RemoveOutbox: "RemoveOutbox", Accept: "Accept",
	NoteBackup: "NoteBackup", ReportTasks: "ReportTasks", Once: "Once", Report: "Report",
}

// full holds each command with all its fields set.
var full = []Command{
	{Op: OpenSession, Node: "node-1", Number: 7},
	{Op: EndSession, Session: 300},
	{Op: Define, Hash: "0123456789abcdef", Definitions: []byte{1, 2, 3}},
	{Op: Tick, Time: 1763849472123},
	{Op: Reserve, Queue: "mail", Session: 300, Worker: "jobs", Count: 64},
	{
		Op: Push, Queue: "mail", Payload: []byte("{\"to\":\"a\x00é\"}"), Delay: 315_360_000_000,
		Options: allOptions.Encode(),
	},
	{Op: Ack, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Output: "sent\n"},
	{
		Op: Release, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Delay: 5000, Reason: "it threw",
		Cause: Broke, Output: "half way\n",
	},
	{
		Op: Fail, Queue: "mail", Job: JobID{math.MaxInt64, math.MaxUint64}, Lease: math.MaxUint64,
		Reason: "gone", Output: "é\x00",
	},
	{Op: RetryFailed, Queue: "mail", Job: JobID{1763849472123, 57}},
	{Op: ForgetFailed, Queue: "mail", Job: JobID{1763849472123, 57}},
	{Op: PurgeFailed, Queue: "mail"},
	{Op: Count, Queue: "mail", TooLarge: 1, Shutdown: 2, Backend: 128},
	{Op: Pause, Queue: "mail"},
	{Op: Resume, Queue: "mail"},
	{Op: Clear, Queue: "mail", From: 900},
	{Op: Delete, Queue: "mail", Job: JobID{1763849472123, 57}},
	{
		Op: RetryAll, Queue: "mail", Reason: "it threw", Delay: 3_600_000, From: 58, To: math.MaxUint64,
		Tag: "t", Text: "ada",
	},
	{Op: RemoveQueue, Queue: "mail"},
	{Op: SetTime, Time: 1763849472123},
	{Op: SetLevel, Number: 2},
	{Op: Fire, Number: 70, From: 1763849520000, To: 1763849580000},
	{Op: Skip, Number: 70, From: 1763849520000, To: math.MaxInt64, Count: 3, Reason: "the queue is full"},
	{Op: PauseSchedule, Number: 70},
	{Op: ResumeSchedule, Number: 70},
	{Op: RunSchedule, Queue: "mail", Number: 70, From: 1763849520000},
	{Op: PushMany, Queue: "mail", Delay: 1, Items: []byte("\x01a\x00"), Options: []byte{2, 1}},
	{Op: Touch, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Delay: 5000},
	{Op: DeleteMany, Queue: "mail", Items: []byte("\x031-2"), States: 3},
	{Op: PromoteMany, Queue: "mail", Items: []byte("\x031-2")},
	{Op: RetryMany, Queue: "mail", Items: []byte("\x031-2")},
	{
		Op: Lock, Key: "report", Payload: []byte("me"), Delay: 5000, Number: math.MaxUint64, Flags: Tied | Waits,
		Origin: Origin{Kind: FromPage, Name: "GET /"}.Encode(),
	},
	{Op: Unlock, Key: "report", Payload: []byte("me"), Number: 7, Count: 58, Flags: IfEqual},
	{Op: ExtendLock, Key: "report", Payload: []byte("me"), Delay: 5000, Flags: IfEqual},
	{Op: SetValue, Key: "k", Payload: []byte("é\x00"), Delay: 5000, Flags: IfAbsent},
	{Op: Increment, Key: "k", Count: math.MaxUint64, To: 10, Delay: 5000, Flags: Limited},
	{Op: DeleteValue, Key: "k", Payload: []byte("v"), Flags: IfEqual},
	{Op: ExtendValue, Key: "k", Payload: []byte("v"), Delay: 5000, Flags: IfEqual},
	{Op: ClearValues, Key: "app:"},
	{Op: Read},
	{Op: Postpone, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Delay: 5000, Output: "429", Holds: HoldsQueue},
	{Op: SetLimits, Queue: "mail", Payload: []byte{2, 1}, Delay: 5000},
	{Op: SetSecret, Key: "turn", Payload: []byte{2, 1}, Number: 7},
	{Op: Compare},
	{Op: Compared, Payload: []byte(`{"entry":7}`)},
	{Op: Rerun, Queue: "mail", Job: JobID{1763849472123, 57}},
	{Op: Correct, Queue: "mail", Job: JobID{1763849472123, 57}, Payload: []byte("new")},
	{
		Op: KeepStep, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Step: "charge", Payload: []byte("7"),
		Pushes: []byte("\x10\x06\x03\x01q\x0b\x01p"),
	},
	{Op: Sleep, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Step: "nap", Delay: 5000, Output: "z"},
	{Op: WaitFor, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Step: "paid", Delay: 5000, Output: "z"},
	{
		Op: Signal, Queue: "mail", Job: JobID{1763849472123, 57}, Key: "order:7", Step: "paid", Payload: []byte("7"),
		Origin: Origin{Kind: FromPage, Name: "GET /"}.Encode(),
	},
	{Op: SweepOutbox, Outbox: "shop", Worker: "web-1:77", Payload: []byte{2, 1}},
	{Op: ForgetReceipts, Outbox: "shop", To: math.MaxUint64},
	{Op: RemoveOutbox, Outbox: "shop"},
	{Op: Accept, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Worker: "pod-1:42", Delay: 60_000},
	{Op: NoteBackup, Payload: []byte{4, 7}, Delay: 5000},
	{Op: ReportTasks, Key: "laravel", Items: []byte{2, 2, 1}},
	{Op: Once, Payload: []byte{7, 9}, Number: 2, From: 77, Count: 3, Time: 5000, Flags: Tied},
	{Op: Report, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Time: 5000, Progress: "{}", Output: "z"},
}

// described holds the commands with the fields that they got later.
var described = []Command{
	{Op: Push, Origin: Origin{Kind: FromJob, Name: "n", Queue: "mail", Job: JobID{1763849472123, 57}}.Encode()},
	{Op: PushMany, Origin: Origin{Kind: FromPage, Name: "GET /"}.Encode(), Each: each(Own{Name: "a"}, Own{})},
	{Op: Pause, Delay: 5000, Key: "tenant:7"},
	{Op: Resume, Key: "tenant:7"},
	{Op: Release, Payload: []byte("new")},
	{Op: Fail, Payload: []byte("new")},
	{Op: RunSchedule, From: 1763849520000, To: 1763849580000},
	{Op: RetryFailed, FromStart: true},
	{Op: RetryMany, FromStart: true},
	{Op: Correct, FromStart: true},
	{Op: Tick, Delay: 30_000},
	{Op: Lock, Lease: 59},
	{Op: ExtendLock, Lease: 59},
	{Op: Ack, Worker: "pod-1:42", Key: "high/low", Delay: 60_000},
	{Op: PromoteMany, SparesWaits: true},
}

// reported holds the commands that settle, with what they got for reports.
var reported = []Command{
	{Op: Ack, Progress: "{}", Result: []byte("7")},
	{Op: Release, Progress: "{}", Step: "charge"},
	{Op: Fail, Progress: "{}", Step: "charge"},
	{Op: Postpone, Progress: "{}"},
	{Op: Sleep, Progress: "{}"},
	{Op: WaitFor, Progress: "{}"},
	{
		Op: PushChildren, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Step: "resize", Items: []byte("\x01a"),
		Pushes: []byte("\x10\x06\x03\x01q\x0b\x01p"),
	},
	{
		Op: AwaitChildren, Queue: "mail", Job: JobID{1763849472123, 57}, Lease: 58, Step: "resize", Delay: 5000,
		Output: "z", Progress: "{}",
	},
}

// rowPush is a push with the fields that it got for outboxes.
var rowPush = Command{Op: Push, Outbox: "shop", Key: "row-2", After: "row-1", Number: 7}

// lockedPush is a push that takes a lock.
var lockedPush = Command{Op: Push, Lock: JobLock{Name: "report", Owner: "me", TTL: 60_000}.Encode()}

var countingRead = Command{Op: Read, Count: 3}

// renewing holds the commands that ask for a short lease.
var renewing = []Command{
	{Op: Accept, Renews: true},
	{Op: Ack, Renews: true},
	{Op: Touch, Renews: true},
	{Op: AcceptAhead, Key: "high/low", Count: 64, Worker: "pod", Delay: 5000, Renews: true},
}

// controlling holds a pause by name, a push that replaces a job, and changes of what was seen.
var controlling = []Command{
	{Op: Pause, Text: "Invoice"},
	{Op: Resume, Text: "Invoice"},
	{Op: Push, Options: (&Options{UniqueKey: "u", OnDuplicate: Debounce}).Encode()},
	{Op: Delete, Version: "0.ready.0"},
	{Op: Signal, Version: "0.ready.0"},
	{Op: PromoteMany, Job: JobID{1, 2}, Version: "7.delayed.0", To: 7},
	{Op: DeleteMany, To: 7},
}

// samples have each field of each command.
var samples = slices.Concat(
	full, described, reported, renewing, controlling, []Command{rowPush, lockedPush, countingRead})

var allOptions = Options{
	Priority: Some(9), MaxAttempts: Some(0), MaxCrashes: Some(2), Backoff: []time.Duration{0, time.Minute},
	Timeout: time.Second, Expires: MaxTime, UniqueKey: "u", UniqueFor: time.Hour, IdempotencyKey: "i",
	Tags: []string{"a", "b"},
}

// encodings lists what the golden file holds, with a name each.
func encodings(t testing.TB) (names []string, encoded [][]byte) {
	t.Helper()
	add := func(name string, b []byte) {
		names, encoded = append(names, name), append(encoded, b)
	}
	var all []byte
	for _, c := range full {
		b := encode(t, &c)
		add(opNames[c.Op]+" full", b)
		add(opNames[c.Op]+" minimal", encode(t, &Command{Op: c.Op}))
		all = append(all, b...)
	}
	for _, c := range []Command{full[6], full[7], full[8]} { // as they were before there was output
		c.Output = ""
		add(opNames[c.Op]+" without output", encode(t, &c))
	}
	for _, c := range described {
		add(opNames[c.Op]+" described", encode(t, &c))
	}
	for _, c := range reported {
		add(opNames[c.Op]+" reported", encode(t, &c))
	}
	for _, c := range renewing {
		add(opNames[c.Op]+" renewing", encode(t, &c))
	}
	for _, c := range controlling {
		add(opNames[c.Op]+" controlling", encode(t, &c))
	}
	add("Push of a row", encode(t, &rowPush))
	add("Push with a lock", encode(t, &lockedPush))
	add("Read with a count", encode(t, &countingRead))
	for cause := Asked; cause <= lastCause; cause++ {
		add(fmt.Sprintf("Release cause %d", cause), encode(t, &Command{Op: Release, Cause: cause}))
	}
	for _, n := range []int{120, 130, 16380, 16390} {
		b := encode(t, &Command{Op: Push, Payload: bytes.Repeat([]byte{'p'}, n)})
		add(fmt.Sprintf("Push of %d bytes, its first 16", n), b[:16])
	}
	plain := full[5]
	plain.Options = nil
	batch := AppendBatch(nil, Batch{Session: 300, Number: 2, Watermark: 1, Commands: encode(t, &plain)})
	add("Batch", batch)
	add("Batch empty", AppendBatch(nil, Batch{}))
	add("Entry", AppendEntry(nil, Entry{Time: 1763849472123, Batch: batch, Commands: encode(t, &full[4])}))
	add("Entry without a batch", AppendEntry(nil, Entry{Time: 1, Commands: encode(t, &Command{Op: Tick})}))
	add("Entry empty", AppendEntry(nil, Entry{}))
	add("Entry of all commands", AppendEntry(nil, Entry{Time: 1763849472123, Commands: all}))
	add("Result full", AppendResult(nil, Result{
		Code: UnknownQueue, Job: JobID{1763849472123, 57}, Session: 300, Count: 1000, More: true,
	}))
	add("Result longest", AppendResult(nil, Result{
		Code: UnknownQueue, Job: JobID{math.MaxInt64, math.MaxUint64}, Session: math.MaxUint64, Count: math.MaxUint64,
		More: true, Next: math.MaxUint64, To: math.MaxUint64,
	}))
	add("Result with flags", AppendResult(nil, Result{Duplicate: true, Running: true}))
	add("Result of a replacing push", AppendResult(nil, Result{Replaced: true}))
	add("Result for a changed job", AppendResult(nil, Result{Code: Unmet, Changed: true}))
	add("Result minimal", AppendResult(nil, Result{}))
	return names, encoded
}

func encode(t testing.TB, c *Command) []byte {
	t.Helper()
	b, err := c.Append(nil)
	if err != nil {
		t.Fatalf("%+v: %v", *c, err)
	}
	return b
}

// What is in a log must be readable for ever, and equal commands must have equal
// bytes in every version.
func TestGolden(t *testing.T) {
	t.Parallel()
	names, encoded := encodings(t)
	var out strings.Builder
	for i, name := range names {
		fmt.Fprintf(&out, "%s\n    %s\n", name, spaced(encoded[i]))
	}
	if *update {
		if err := os.WriteFile(goldenFile, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	file, err := os.ReadFile(goldenFile)
	if err != nil {
		t.Fatal(err)
	}
	golden := map[string][]byte{}
	lines := strings.Split(strings.TrimSuffix(string(file), "\n"), "\n")
	for i := 0; i+1 < len(lines); i += 2 {
		b, err := hex.DecodeString(strings.ReplaceAll(strings.TrimSpace(lines[i+1]), " ", ""))
		if err != nil {
			t.Fatalf("%s line %d: %v", goldenFile, i+2, err)
		}
		golden[lines[i]] = b
	}
	for i, name := range names {
		if !bytes.Equal(golden[name], encoded[i]) {
			t.Errorf("%s\n is %s\nwas %s", name, spaced(encoded[i]), spaced(golden[name]))
		}
		delete(golden, name)
	}
	for name := range golden {
		t.Errorf("%s is in %s and no longer tested", name, goldenFile)
	}
}

// spaced writes bytes as hex in groups of 4.
func spaced(b []byte) string {
	var s strings.Builder
	for i, c := range b {
		if i > 0 && i%4 == 0 {
			s.WriteByte(' ')
		}
		fmt.Fprintf(&s, "%02x", c)
	}
	return s.String()
}

// The golden file has each command that there is, with each field that it may have.
func TestGoldenCoversEverything(t *testing.T) {
	t.Parallel()
	seen := map[Op]uint64{}
	for _, c := range samples {
		seen[c.Op] |= fieldsIn(t, &c)
	}
	for op, may := range fieldsOf {
		if seen[op] != may || opNames[op] == "" {
			t.Errorf("command %d has fields %b in the golden file, and may have %b", op, seen[op], may)
		}
	}
}

// fieldsIn returns the tags of an encoded command, a bit each.
func fieldsIn(t *testing.T, c *Command) (fields uint64) {
	t.Helper()
	for tag := range uint64(64) {
		d := *c
		if clearField(&d, tag); !reflect.DeepEqual(d, *c) {
			fields |= 1 << tag
		}
	}
	return fields
}

// clearField sets the field with that tag to zero.
func clearField(c *Command, tag uint64) {
	v := reflect.ValueOf(c).Elem()
	names := map[uint64]string{
		tagQueue: "Queue", tagLease: "Lease", tagPayload: "Payload", tagDelay: "Delay", tagReason: "Reason",
		tagCause: "Cause", tagSession: "Session", tagNode: "Node", tagNumber: "Number",
		tagWorker: "Worker", tagCount: "Count",
		tagHash: "Hash", tagDefinitions: "Definitions", tagTooLarge: "TooLarge", tagShutdown: "Shutdown",
		tagBackend: "Backend",
		tagOutput:  "Output", tagFrom: "From", tagTo: "To", tagTime: "Time",
		tagOptions: "Options", tagItems: "Items", tagStates: "States", tagTag: "Tag", tagText: "Text",
		tagOrigin: "Origin", tagEach: "Each", tagKey: "Key", tagFlags: "Flags", tagHolds: "Holds",
		tagStep: "Step", tagPushes: "Pushes", tagFromStart: "FromStart", tagOutbox: "Outbox", tagAfter: "After",
		tagProgress: "Progress", tagResult: "Result", tagSparesWaits: "SparesWaits", tagRenews: "Renews",
		tagLock: "Lock", tagVersion: "Version",
	}
	switch tag {
	case tagMillis:
		c.Job.Millis = 0
	case tagSeq:
		c.Job.Seq = 0
	default:
		if name := names[tag]; name != "" {
			v.FieldByName(name).SetZero()
		}
	}
}

func TestRoundTrip(t *testing.T) {
	t.Parallel()
	for _, want := range samples {
		for _, want := range []Command{want, {Op: want.Op}} {
			b := append(encode(t, &want), "what follows"...)
			var got Command
			rest, err := got.Decode(b)
			if err != nil || !reflect.DeepEqual(got, want) || string(rest) != "what follows" {
				t.Errorf("%+v became %+v, %q, %v", want, got, rest, err)
			}
		}
	}
	results := []Result{
		{},
		{Code: Accepted, Job: JobID{1, 2}},
		{Code: Accepted, Job: JobID{1, 2}, Replaced: true},
		{Code: Failure},
		{Code: Accepted, Session: 9},
		{Code: Accepted, Count: 1000, More: true},
		{Code: Full, Count: 3, Next: math.MaxUint64, To: 1 << 60},
	}
	var b []byte
	for _, r := range results {
		b = AppendResult(b, r)
	}
	for _, want := range results {
		var got Result
		var err error
		if got, b, err = DecodeResult(b); err != nil || got != want {
			t.Errorf("%+v became %+v, %v", want, got, err)
		}
	}
}

func TestEntryRoundTrip(t *testing.T) {
	t.Parallel()
	commands := append(encode(t, &full[5]), encode(t, &full[6])...)
	wantBatch := Batch{Session: 1, Number: math.MaxUint64, Watermark: 300, Commands: commands}
	want := Entry{Time: math.MaxInt64, Batch: AppendBatch(nil, wantBatch), Commands: encode(t, &full[4])}
	p := AppendEntry([]byte("before"), want)
	if string(p[:6]) != "before" {
		t.Error("what was in the buffer changed")
	}
	got, err := DecodeEntry(p[6:])
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Fatalf("%+v became %+v, %v", want, got, err)
	}
	batch, err := DecodeBatch(got.Batch)
	if err != nil || !reflect.DeepEqual(batch, wantBatch) {
		t.Fatalf("%+v became %+v, %v", wantBatch, batch, err)
	}
}

// fieldsOf has the rows of known that are filled in.
var fieldsOf = func() map[Op]uint64 {
	all := map[Op]uint64{}
	for op, row := range known {
		if row.name != "" || row.fields != 0 {
			all[Op(op)] = uint64(row.fields)
		}
	}
	return all
}()
