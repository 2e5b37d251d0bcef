package history

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"slices"

	"pogod/internal/clock"
	"pogod/internal/datadir"
	"pogod/internal/tagged"
)

// The file is read and written one record at a time, so that it is never in memory twice:
//
//	file     fileMagic | fileVersion (1 byte) | record of the head | record of each step | record of each host
//	record   length (4 bytes) | CRC32C of the fields (4 bytes) | tagged fields
//
// The head does not count the hosts, so a pogod that knows none still reads the rest.
const (
	historyFile = "history"
	fileMagic   = "pogod history\n"
	fileVersion = 1

	maxRecord = 1 << 20 // bytes; far more than any has
)

var (
	// ErrDamaged is returned by Load for a file that Save has not written like that.
	ErrDamaged = errors.New("the file is damaged")
	// ErrNewer is returned by Load for a file of a later version.
	ErrNewer = errors.New("a newer pogod has written the file")

	castagnoli = crc32.MakeTable(crc32.Castagnoli)
)

// head is all that is stored, except the steps.
type head struct {
	log                    string
	index                  uint64
	steps                  uint64 // how many follow
	lastQueue, lastName    uint64 // ids
	series, marks, moments []byte // lists
}

// The tags of the records. Append-only.

func (h *head) fields() tagged.Fields {
	return tagged.Fields{
		1: &h.log, 2: &h.index, 3: &h.steps, 4: &h.lastQueue, 5: &h.lastName, 6: &h.series, 7: &h.marks, 8: &h.moments,
	}
}

func (s *series) fields() tagged.Fields {
	return tagged.Fields{1: &s.id, 2: &s.Queue, 3: &s.Name, 4: &s.since, 5: &s.score}
}

func (m *Mark) fields() tagged.Fields   { return tagged.Fields{1: &m.At, 2: &m.Kind} }
func (m *moment) fields() tagged.Fields { return tagged.Fields{1: &m.counter, 2: &m.at} }

func (s *step) fields() tagged.Fields {
	return tagged.Fields{1: (*uint8)(&s.in), 2: &s.number, 3: &s.seconds, 4: &s.sampled, 5: &s.cells}
}

// record is a pointer to something that is stored.
type record[T any] interface {
	*T
	fields() tagged.Fields
}

func encodeList[T any, P record[T]](all []T) (list []byte) {
	for i := range all {
		list = tagged.Item(list, P(&all[i]).fields().Append(nil))
	}
	return list
}

func decodeList[T any, P record[T]](list []byte) (all []T, err error) {
	err = tagged.Each(list, func(item []byte) error {
		all = append(all, *new(T))
		return P(&all[len(all)-1]).fields().Decode(item)
	})
	return all, err
}

// Save replaces the file in a data directory, all at once, and returns its size. Only one call may run at a time.
func (h *History) Save(dir *datadir.Dir) (size int, err error) {
	top, steps := h.snapshot()
	return writeFile(dir.File(historyFile), fileMagic, func(write func(tagged.Fields)) {
		write(top.fields())
		for _, s := range steps {
			write(s.fields())
		}
		for _, s := range h.storedHosts() {
			write(s.fields())
		}
	})
}

// writeFile replaces a file by the records that all writes, and returns its size.
func writeFile(path, magic string, all func(write func(tagged.Fields))) (size int, err error) {
	err = datadir.WriteFrom(path, func(file io.Writer) error {
		w := bufio.NewWriterSize(file, 64<<10) // it keeps the first error for Flush
		size, _ = w.Write(append([]byte(magic), fileVersion))

		var b []byte
		all(func(fields tagged.Fields) {
			b = fields.Append(append(b[:0], make([]byte, 8)...))
			binary.BigEndian.PutUint32(b, uint32(len(b)-8))
			binary.BigEndian.PutUint32(b[4:], crc32.Checksum(b[8:], castagnoli))
			n, _ := w.Write(b)
			size += n
		})
		return w.Flush()
	})
	return size, err
}

// snapshot returns what is stored. The steps have exactly the entries up to the head's index.
func (h *History) snapshot() (top head, steps []*step) {
	h.kept.Lock()
	defer h.kept.Unlock()

	var moments timeline
	placed := make([]series, 0, kinds*maxPlaces)
	h.collect(func() {
		top = head{log: h.log, index: h.index, lastQueue: h.places[ofQueue].lastID, lastName: h.places[ofName].lastID}
		moments = slices.Clone(h.timeline)
		for k := range h.places {
			for _, s := range h.places[k].series {
				placed = append(placed, *s)
			}
		}
	})

	for i := range h.rings {
		h.rings[i].pack()
		steps = append(steps, h.rings[i].steps...)
	}
	steps = slices.DeleteFunc(steps, func(s *step) bool { return s == nil })

	top.steps = uint64(len(steps))
	top.series, top.marks, top.moments = encodeList(placed), encodeList(h.marks.all), encodeList(moments)
	return top, steps
}

// Load reads what Save wrote. Without a file it returns an empty history. It does so with any error too.
func Load(dir *datadir.Dir, c clock.Clock) (*History, error) {
	h := New(c)
	if err := readFile(dir.File(historyFile), h.read); err != nil {
		return New(c), err
	}
	return h, nil
}

// readFile lets read read a file, if there is one.
func readFile(path string, read func(io.Reader) error) error {
	file, err := os.Open(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // nothing is written

	err = read(bufio.NewReader(file))
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, tagged.ErrMalformed) {
		err = ErrDamaged
	}
	if err != nil {
		return fmt.Errorf("read %s: %w", path, err)
	}
	return nil
}

func readBeginning(r io.Reader, magic string) error {
	begin := make([]byte, len(magic)+1)
	switch _, err := io.ReadFull(r, begin); {
	case err != nil:
		return err
	case string(begin[:len(magic)]) != magic || begin[len(magic)] == 0:
		return ErrDamaged
	case begin[len(magic)] > fileVersion:
		return ErrNewer
	}
	return nil
}

func (h *History) read(r io.Reader) error {
	if err := readBeginning(r, fileMagic); err != nil {
		return err
	}

	var top head
	if err := readRecord(r, top.fields()); err != nil {
		return err
	}
	for range top.steps {
		s := &step{}
		if err := errors.Join(readRecord(r, s.fields()), s.index()); err != nil {
			return err
		}
		if int(s.in) >= len(h.rings) {
			return ErrDamaged
		}
		*h.rings[s.in].place(s.number) = s
	}
	return errors.Join(h.restore(&top), h.readHosts(bufio.NewReader(r)))
}

// readHosts reads the rest of the file.
func (h *History) readHosts(r *bufio.Reader) error {
	for {
		if _, err := r.Peek(1); errors.Is(err, io.EOF) {
			return nil
		}
		var s storedHost
		if err := errors.Join(readRecord(r, s.fields()), h.restoreHost(&s)); err != nil {
			return err
		}
	}
}

func (h *History) restore(top *head) error {
	placed, err1 := decodeList[series](top.series)
	marks, err2 := decodeList[Mark](top.marks)
	moments, err3 := decodeList[moment](top.moments)

	h.log = top.log
	h.index = top.index
	h.marks.all = marks
	h.timeline = moments
	h.places[ofQueue].lastID, h.places[ofName].lastID = top.lastQueue, top.lastName
	for _, s := range placed {
		p := &h.places[kindOf(s.id)]
		p.series[s.Subject], p.changed = &s, true
	}
	h.Collect() // makes the roster
	return errors.Join(err1, err2, err3)
}

func readRecord(r io.Reader, into tagged.Fields) error {
	var frame [8]byte
	if _, err := io.ReadFull(r, frame[:]); err != nil {
		return err
	}
	size := binary.BigEndian.Uint32(frame[:])
	if size > maxRecord {
		return ErrDamaged
	}

	b := make([]byte, size)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	if crc32.Checksum(b, castagnoli) != binary.BigEndian.Uint32(frame[4:]) {
		return ErrDamaged
	}
	return into.Decode(b)
}
