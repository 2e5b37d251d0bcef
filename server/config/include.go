package config

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// This file lets a server's file include the one that is deployed with the application.
//
// The included file is also a developer's, and whoever deploys can change it. So it has no say in where the node is,
// or in who may use it. A command that only looks for the node therefore never reads it, and a reload withdraws access
// however broken it is.

const includeKey = "include"

// isInstallersBackup matches the command of the schedule that each server's file is meant to replace.
var isInstallersBackup = regexp.MustCompile(`^pogod backup --dir \S+ --keep 7$`).MatchString

// onlyForServer reports whether a key of a section is ignored in an included file.
func onlyForServer(section, key string) bool {
	switch section {
	case "admin", "cluster":
		return true
	case "node":
		return key != "shutdown_timeout" && key != "push_timeout"
	case "php":
		return key == "app" || key == "extension_dir"
	case "web", "websocket":
		return slices.Contains([]string{"listen", "https_listen", "plain_listen", "tls", "domains"}, key) ||
			strings.HasPrefix(key, "acme_")
	}
	return false
}

// LoadIncluded returns what a server would take from the DefaultFile of the application at an absolute path. It
// needs none of the node's variables and secrets.
func LoadIncluded(app string) (*Config, error) {
	file := filepath.Join(app, DefaultFile)
	included, err := readIncluded(file)
	if err != nil {
		return nil, err
	}

	o := Options{File: file, Data: "/", Unset: true, Env: func(string) (string, bool) { return "", false }}
	o.draft = true
	d, err := decodeFiles(o, &document{}, included)
	if err != nil {
		return nil, err
	}
	return d.cfg, nil
}

// decode decodes a file, or none, with what it includes. The file must also be valid alone, as commands read it.
func decode(o Options, doc *document) (*decoder, error) {
	if doc == nil {
		return decodeFiles(o, nil, nil)
	}

	alone, err := decodeFiles(o, new(*doc), nil) // parsing changes a document
	if err != nil {
		return nil, err
	}
	if alone.cfg.Node.Include == "" || o.Unset && !o.Included {
		return alone, nil
	}

	included, err := readIncluded(alone.cfg.Node.Include)
	if err != nil {
		err = fmt.Errorf("must be a file that can be read, but %w: deploy it, or remove this line", err)
		return nil, unfit{alone.blame(err, "[node] include"), alone.cfg}
	}
	both, err := decodeFiles(o, doc, included)
	if err != nil {
		return nil, unfit{err, alone.cfg}
	}
	return both, nil
}

func readIncluded(path string) (*document, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() { // a pipe would block the reader
		return nil, fmt.Errorf("%s is not a regular file", path)
	}
	data, err := read(path)
	if err != nil {
		return nil, err
	}
	return &document{name: path, dir: filepath.Dir(path), data: data}, nil
}

// include adds the included file to the parsed file of the server.
func (d *decoder) include(server *value, included *document) error {
	d.cfg.Files = append(d.cfg.Files, digest(included.name, included.data))
	app, err := parseTOML(included)
	if err != nil {
		return err
	}
	if e := app.find("node", includeKey); e != nil {
		return fault(e.at, "[node] include cannot be used in a file that is included: remove it")
	}

	d.dropServerKeys(server, app)
	if err := d.expand(app); err != nil {
		return err
	}

	for _, table := range server.merge(app, "") {
		if command := table.entry("command"); command == nil || !isInstallersBackup(command.val.text) {
			d.withoutEffect("this table", table.at, d.doc.name+" has one of the same name")
		}
	}
	return nil
}

// dropServerKeys removes from the application's file what only the server's can set. It notes a key that the server's
// file lacks, unless that is the mode, which is in the file for developers.
func (d *decoder) dropServerKeys(server, app *value) {
	for _, section := range app.entries {
		kept, dropped := section.val.split(func(e *entry) bool { return onlyForServer(section.key, e.key) })
		section.val.entries = kept.entries

		for _, e := range dropped {
			if e.key != "mode" && server.find(section.key, e.key) == nil {
				d.withoutEffect("["+section.key+"] "+e.key, e.at, "only "+d.doc.name+" can set it")
				d.dropped = append(d.dropped, droppedKey{section.key, e})
			}
		}
	}
}

// find returns a key of a section of a parsed file, or nil.
func (v *value) find(section, key string) *entry {
	if e := v.entry(section); e != nil {
		return e.val.entry(key)
	}
	return nil
}

// withoutEffect notes something in the file that is ignored.
func (d *decoder) withoutEffect(what string, at span, why string) {
	line := fmt.Sprintf("%s: %s has no effect: %s", at.where(), what, why)
	d.cfg.Inert = append(d.cfg.Inert, printable(line))
}
