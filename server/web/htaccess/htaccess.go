// Package htaccess reads Apache's .htaccess files only as far as to know what they deny. An application that relies on
// one would otherwise show its private files.
//
// It reads as Apache 2.4 with the usual modules would. A denial that it cannot put into a rule's terms is marked as
// unclear, and is not applied.
package htaccess

import (
	"path"
	"slices"
)

// Kind is what a guard does to a request, in words that continue a sentence about its file.
type Kind string

// Values of Kind.
const (
	Deny      Kind = "denies access"
	NoPHP     Kind = "turns PHP off"
	Password  Kind = "asks for a password"
	Addresses Kind = "allows only some addresses"
	Replace   Kind = "hides files behind a rewrite"
	Redirect  Kind = "hides files behind a redirect"
)

// Guard is one restriction.
type Guard struct {
	Kind    Kind
	Line    int
	Scope   Scope
	Except  []Scope  // what a later section, or a file in a folder below, opens again
	Methods []string // nil: all

	// Unclear is set if it refuses requests in a way that is not understood. Kind is then not Password or Addresses,
	// and Scope has all that it may refuse.
	Unclear bool
	// Wider is set beside Unclear if the only doubt is that Scope has more paths than are refused.
	Wider bool
	// Filter is set beside Unclear if it refuses only unusual requests, such as those of some robots or addresses.
	Filter bool

	Target  string   // of Replace: the path that answers instead; of Redirect: the URL
	Status  int      // of Redirect; of Deny if it is not 403
	Users   string   // of Password: the absolute path of the htpasswd file
	Realm   string   // of Password
	Allowed []string // of Addresses: addresses and networks, such as "10.0.0.0/8"

	openAbove []string // paths in its folder that the rule for a folder above may have as exceptions

	source       source
	limited      []string // Methods, also if they have GET
	afterRewrite bool     // an earlier rewrite may take routes away from it
}

// source is the kind of directive that has made a guard.
type source int

const (
	bySection source = iota // those of a family
	byRewrite
	byAlias // Redirect and RedirectMatch
)

// Has reports whether a path is guarded.
func (g *Guard) Has(path string) bool {
	return g.Scope.Has(path) && !slices.ContainsFunc(g.Except, func(s Scope) bool { return s.Has(path) })
}

// Steers reports whether the guard lets something else answer, and does not refuse.
func (g *Guard) Steers() bool { return g.Kind == Replace || g.Kind == Redirect }

// File is one .htaccess.
type File struct {
	Dir    string // the path of its folder in a URL, with a slash at both ends
	Err    error  // why it could not be read; it then has one unclear guard for its folder
	Guards []*Guard
	Others []Line // what does something else that pogod would not do by itself, such as a redirect

	sections    []*section
	ownRewrites bool // it has lines of mod_rewrite, and does not ask for those of the folders above
}

// Line names a directive.
type Line struct {
	Number int
	Name   string
}

// fileName is the name of the files.
const fileName = ".htaccess"

// Name returns the path of the file, relative to the root.
func (f *File) Name() string { return path.Join(f.Dir, fileName)[1:] }
