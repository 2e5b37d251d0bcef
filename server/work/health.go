package work

import "fmt"

// health is what a supervisor says of itself.
type health struct {
	IsWell  bool     `json:"well"`
	Text    string   `json:"text"`
	File    string   `json:"file"`     // "": it has a command of the command line
	HasFile bool     `json:"has_file"` // it has taken the file when it last read it
	Dirs    []string `json:"dirs"`     // its own, and those of its commands
}

// health depends neither on the nodes nor on the file. A restart would end jobs, and would mend neither.
func (s *supervisor) health() health {
	h := health{
		IsWell: true, Text: fmt.Sprintf("%s: processes: %d", s.name, len(s.processes())),
		File: s.cfg.File, HasFile: s.refusal == "", Dirs: []string{s.cfg.Dir},
	}
	for _, c := range s.commands {
		h.Dirs = append(h.Dirs, c.Directory)
		if c.isFailing() {
			h.IsWell = false
			h.Text += fmt.Sprintf("; worker %s keeps crashing (%s)", c.Name, c.lastExit)
		}
	}

	switch {
	case s.drains:
		h.Text += "; it is stopping"
	case s.refusal != "":
		h.Text += "; its file is refused: " + s.refusal
	case s.beats.isCutOff():
		h.Text += "; no node answers it"
	}
	return h
}
