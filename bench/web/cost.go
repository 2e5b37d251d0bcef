//go:build php

package main

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"
)

// cost is what processes have used. It varies less between rounds than a rate does.
type cost struct {
	processor time.Duration
	switches  int // how often one of their threads got a processor
}

// costs has the cost of each program of a server, by its name.
type costs map[string]cost

// addAll is add for the commands of a server.
func (c costs) addAll(commands []*exec.Cmd, sign int) {
	for _, cmd := range commands {
		c.add(strconv.Itoa(cmd.Process.Pid), sign)
	}
}

// add adds what a process and its descendants have used so far, times sign. Threads that have ended are missing.
func (c costs) add(pid string, sign int) {
	name, _ := os.ReadFile("/proc/" + pid + "/comm")
	program := strings.TrimSpace(string(name))
	threads, _ := filepath.Glob("/proc/" + pid + "/task/*")

	for _, thread := range threads {
		var ran, waited, switches int
		text, _ := os.ReadFile(thread + "/schedstat")
		if _, err := fmt.Sscan(string(text), &ran, &waited, &switches); err != nil {
			continue
		}
		sum := c[program]
		c[program] = cost{sum.processor + time.Duration(sign*ran), sum.switches + sign*switches}

		children, _ := os.ReadFile(thread + "/children")
		for child := range strings.FieldsSeq(string(children)) {
			c.add(child, sign)
		}
	}
}

// each writes the microseconds and the task switches of each program for one request.
func (c costs) each(requests int) string {
	var parts []string
	for _, program := range slices.Sorted(maps.Keys(c)) {
		micros := float64(c[program].processor.Microseconds()) / float64(requests)
		switches := float64(c[program].switches) / float64(requests)
		parts = append(parts, fmt.Sprintf("%s=%.1fus/%.2f", program, micros, switches))
	}
	return strings.Join(parts, " ")
}
