package history

import (
	"errors"
	"io"

	"pogod/internal/datadir"
	"pogod/internal/tagged"
	"pogod/server/web/traffic"
)

// Pages have a file of their own, so that a pogod that knows none still reads the history of jobs:
//
//	file     pagesMagic | fileVersion (1 byte) | record of the head | record of each step
const (
	pagesFile  = "history-pages"
	pagesMagic = "pogod pages\n"
)

type pagesHead struct {
	steps  uint64 // how many follow
	errors string
}

type storedPageStep struct {
	in     Range
	number int64
	table  traffic.Packed
}

// The tags of the records. Append-only.

func (h *pagesHead) fields() tagged.Fields { return tagged.Fields{1: &h.steps, 2: &h.errors} }

func (s *storedPageStep) fields() tagged.Fields {
	return tagged.Fields{1: (*uint8)(&s.in), 2: &s.number, 3: (*string)(&s.table)}
}

// Save is History.Save for the pages. A node that has never had a page writes no file.
func (p *Pages) Save(dir *datadir.Dir) (size int, err error) {
	top, steps := p.snapshot()
	if len(steps) == 0 {
		return 0, nil
	}
	return writeFile(dir.File(pagesFile), pagesMagic, func(write func(tagged.Fields)) {
		write(top.fields())
		for i := range steps {
			write(steps[i].fields())
		}
	})
}

func (p *Pages) snapshot() (top pagesHead, steps []storedPageStep) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.counted {
		return top, nil
	}

	for r := range p.rings {
		p.rings[r].pack()
		for _, s := range p.rings[r].steps {
			if s.table != "" {
				steps = append(steps, storedPageStep{Range(r), s.number, s.table})
			}
		}
	}
	return pagesHead{uint64(len(steps)), p.errors.Pack()}, steps
}

// LoadPages reads what Pages.Save wrote, before the history is used. After an error the pages are empty.
func (h *History) LoadPages(dir *datadir.Dir) error {
	p := newPages(h)
	err := readFile(dir.File(pagesFile), p.read)
	if err == nil {
		h.Pages = p
	}
	return err
}

func (p *Pages) read(r io.Reader) (err error) {
	if err := readBeginning(r, pagesMagic); err != nil {
		return err
	}

	var top pagesHead
	if err := readRecord(r, top.fields()); err != nil {
		return err
	}

	for range top.steps {
		var s storedPageStep
		if err := errors.Join(readRecord(r, s.fields()), s.table.Check()); err != nil {
			return err
		}
		if int(s.in) >= len(p.rings) {
			return ErrDamaged
		}
		*p.rings[s.in].place(s.number) = pageStep{s.number, s.table}
	}

	p.counted = true
	p.errors, err = traffic.UnpackErrors(top.errors)
	return err
}
