package config

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"pogod/server/web/rules"
)

// maxRulesBytes is the size of all rules as JSON. The front gets them in an environment variable, which has at most
// 128 KiB.
const maxRulesBytes = 96 << 10

// ruleKeys are the rows of [[web.rule]]. Package rules checks the values.
func ruleKeys(r *rules.Rule) []key {
	anyText := must("", notEmpty)

	return []key{
		row("name", text(&r.Name, "", anyText), NewPHP, `What "pogod web explain" calls the rule.`),
		row("host", oneOrMore(&r.Host, "all"), NewPHP,
			`The hosts that the rule is for, such as "shop.example" or "*.shop.example".`),
		row("path", oneOrMore(&r.Path, "all"), NewPHP,
			`The paths that it is for. * stays within a folder, ** does not, and {a,b} is either. "/a/" is "/a/**", `+
				`and with deny, php, auth or allow, so is "/a".`),
		row("regex", oneOrMore(&r.Regex, "all"), NewPHP, "Regular expressions (RE2) in place of path."),
		row("method", oneOrMore(&r.Method, "all"), NewPHP, "The methods that it is for. GET includes HEAD."),
		row("except", oneOrMore(&r.Except, "none"), NewPHP,
			"Paths that it is not for. They open the index script only to a GET without a query, of a path in full."),
		row("except_routes", oneOrMore(&r.ExceptRoutes, "none"), NewPHP,
			"Like except, but they open the index script to any request. Not for WordPress, "+
				"which routes by the query."),
		row("deny", denial(&r.Deny), NewPHP, "Refuse the request with this status. true is 403."),
		row("php", negated(&r.NoPHP), NewPHP, "With false, a script that the rule matches is answered with 403."),
		row("redirect", text(&r.Redirect, "", anyText), NewPHP,
			"Send the visitor to this path or URL, which may have $1 to $9, $path, $query and $host."),
		row("status", integer(&r.Status, 0, between(200, 599)).optional("301 with redirect"), NewPHP,
			"The status of a redirect. Without one, answer with 200, 204 or 503 and no page."),
		row("rewrite", text(&r.Rewrite, "", anyText), NewPHP,
			"Answer with the file or script of this path, which may have a query and the variables of redirect."),
		row("if_missing", boolean(&r.IfMissing, false), NewPHP,
			"Redirect, rewrite or deny only if the path names no file, script or folder with an index."),
		row("headers", headers(&r.Headers), NewPHP, `Headers of the answer. They replace its own, and "" removes one.`),
		row("auth", path(&r.Auth, "", aPath), NewPHP,
			"Ask for a user and a password of this htpasswd file. It is read again when it changes."),
		row("realm", text(&r.Realm, "", anyText).byDefault(`"Restricted"`), NewPHP, "What auth calls the area."),
		row("allow", oneOrMore(&r.Allow, "all"), NewPHP, "The addresses and networks that may pass. Others get 403."),
		row("satisfy", text(&r.Satisfy, "", oneOf("all", rules.SatisfyAny)).byDefault(`"all"`), NewPHP,
			`With "any", an address in allow needs no password, and a user of auth may have any address.`),
	}
}

// oneOrMore is a list of strings that may be written as its only entry.
func oneOrMore(to *[]string, byDefault string) field {
	return newField(to, nil, "string or list of strings", "", func(d *decoder, key string, v *value) error {
		switch {
		case v.kind == kindString:
			v = &value{kind: kindArray, items: []*value{v}}
		case v.kind != kindArray:
			return d.wrong(key, v, "a string in quotes, or a list of them")
		case len(v.items) == 0:
			return fault(v.at, "%s must not be empty: leave it out for %s", key, byDefault)
		}
		return texts(to, nil, "", func([]string) error { return nil }).decode(d, key, v)
	}).optional(byDefault)
}

// denial is a status that may be written as true.
func denial(to *int) field {
	return newField(to, 0, "boolean or integer", "true, 403, 404 or 410", func(d *decoder, key string, v *value) error {
		if v.kind == kindBool && v.text == "true" {
			*to = 403
			return nil
		}
		if v.kind == kindArray || v.kind == kindString {
			return fault(v.at, "%s must be true, 403, 404 or 410, without quotes: path names what is refused. "+
				"It takes no addresses: list those that may pass in allow, or block some in a firewall", key)
		}
		if v.kind != kindInteger || v.text == "0" {
			return fault(v.at, "%s must be true, 403, 404 or 410, without quotes: except names what passes", key)
		}
		return integer(to, 0, anyCount).decode(d, key, v)
	}).optional("none")
}

// negated is a boolean that is true by default, and stored as its opposite.
func negated(to *bool) field {
	var written bool
	f := boolean(&written, true)
	decode := f.decode
	f.get = func() any { return !*to }
	f.set = func(v any) { *to = !v.(bool) }
	f.decode = func(d *decoder, key string, v *value) error {
		err := decode(d, key, v)
		*to = !written
		return err
	}
	return f
}

func headers(to *map[string]string) field {
	return textTable(to, `X-Frame-Options = "DENY"`, func(_, _ string) error { return nil })
}

// web decodes [web] and every [[web.rule]].
func (d *decoder) web(t table, v *value) error {
	own, lists := v.split(func(e *entry) bool { return e.key == "rule" || e.key == "rules" })
	for _, e := range lists {
		if e.key != "rule" || !e.val.isTables() {
			return fault(e.at, "rules are a list of tables: write %s above each", ruleTable)
		}
		if err := e.val.each(d.rule); err != nil {
			return err
		}
		if size := len(d.cfg.Web.RulesJSON()); size > maxRulesBytes {
			return fault(e.at, "the rules take %d KiB, and may take %d: join some by patterns, "+
				"or leave redirects to the application", size>>10, maxRulesBytes>>10)
		}
	}
	return d.table(t, own)
}

func (d *decoder) rule(v *value) error {
	w := &d.cfg.Web
	if unset := v.firstUnset(); unset != nil {
		w.RulesUnknown = unset
		return nil
	}

	r := appendNew(&w.Rules)
	r.Where = printable(v.at.where())
	if err := d.table(listEntry(ruleTable, len(w.Rules), ruleKeys(r)), v); err != nil {
		return err
	}
	if bad, ok := errors.AsType[*rules.Error](r.Check()); ok {
		return fault(v.spanOfEntry(bad.Key, bad.Entry), "%s %v", ruleTable, bad)
	}
	d.noteMistakes(r, v)
	return nil
}

// firstUnset returns the error of a variable in v that Options.Unset has let pass, or nil.
func (v *value) firstUnset() error {
	for _, e := range v.entries {
		if err := e.val.firstUnset(); err != nil {
			return err
		}
	}
	if err := v.each((*value).firstUnset); err != nil {
		return err
	}
	return v.unset
}

// spanOfEntry is like spanOf, but points at an entry if the value is a list or a table that has it.
func (v *value) spanOfEntry(key, text string) span {
	if e := v.entry(key); e != nil {
		if i := slices.IndexFunc(e.val.items, func(item *value) bool { return item.text == text }); i >= 0 {
			return e.val.items[i].at
		}
		if inner := e.val.entry(text); inner != nil {
			return inner.at
		}
	}
	return v.spanOf(key)
}

// RulesJSON returns the rules as the front gets them, or nil if there are none.
func (w *Web) RulesJSON() []byte {
	if len(w.Rules) == 0 {
		return nil
	}
	text, _ := json.Marshal(w.Rules) // they have only strings, numbers and booleans
	return text
}

// checkRules refuses the rules that would not protect what their writer meant, as far as the files show that.
func (d *decoder) checkRules() error {
	d.cfg.Web.dropMistakesThatExist()
	for i, r := range d.cfg.Web.Rules {
		if err := d.cfg.checkUsersPlace(r.Auth); err != nil {
			return d.blamePlace(place{ruleTable, i + 1, "auth"}, err)
		}
		if r.Redirect != "" || r.Rewrite != "" { // they may well lead away from /public/
			continue
		}
		for _, pattern := range r.Path {
			if err := d.cfg.checkNotOnDisk(pattern); err != nil {
				return d.blamePlace(place{ruleTable, i + 1, "path"}, err)
			}
		}
	}
	return nil
}

// checkNotOnDisk refuses a pattern that begins with the folder of the document root.
func (c *Config) checkNotOnDisk(pattern string) error {
	root := c.Web.Root
	for _, folder := range []string{root, strings.TrimPrefix(root, c.PHP.App)} {
		rest, ok := strings.CutPrefix(pattern, folder+"/")
		if !ok || folder == "" {
			continue
		}
		if _, err := os.Stat(filepath.Join(root, folder)); errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("has %q, which looks like a place on the disk, but rules see the path of a URL: "+
				"write %q, or use regex if URLs do begin with %s", pattern, "/"+rest, folder)
		}
	}
	return nil
}

// checkUsersPlace refuses an htpasswd file that would be served.
func (c *Config) checkUsersPlace(file string) error {
	if c.Web.Publishes(file) {
		return fmt.Errorf("must not be a file that visitors can download, but %s is in [web] root: "+
			"move it, or begin its name with a dot", file)
	}
	return nil
}

// Publishes reports whether a file lies in the root under a name that is served. Either path may have links.
func (w *Web) Publishes(file string) bool {
	for _, root := range withTarget(w.Root) {
		for _, place := range withTarget(file) {
			name, within := strings.CutPrefix(place, root+"/")
			if within && !rules.IsHidden("/"+name) {
				return true
			}
		}
	}
	return false
}

// withTarget returns a path, and what its links lead to if that exists.
func withTarget(path string) []string {
	if target, err := filepath.EvalSymlinks(path); path != "" && err == nil {
		return []string{path, target}
	}
	return []string{path}
}

// lookAtUsers checks the htpasswd files of the rules.
func (c *Config) lookAtUsers(look func(place, error)) {
	for i, r := range c.Web.Rules {
		if r.Auth == "" {
			continue
		}
		if err := rules.CheckUsers(r.Auth); err != nil {
			look(place{ruleTable, i + 1, "auth"}, fmt.Errorf("must be an htpasswd file, but: %w", err))
		}
	}
}
