package htaccess

import (
	"cmp"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"
)

// family is a group of directives. A request must pass each, and a section replaces only those that it speaks of.
type family int

const (
	byRequire family = iota
	byOrder          // Order, Allow and Deny, from before Apache 2.4
	byHandler        // whether PHP runs
)

var families = [...]family{byRequire, byOrder, byHandler}

// settle finds the guards of each family.
func (s *section) settle() {
	s.settled = map[family][]*Guard{}
	if users := (&section{lines: s.lines}).last("authuserfile").arg(0); filepath.IsAbs(users) {
		s.users = users
	}
	if required := slices.DeleteFunc(slices.Clone(s.lines), isNoRequire); len(required) > 0 {
		s.settled[byRequire] = s.requireAny(required)
	}
	if guards, spoken := s.order(); spoken {
		s.settled[byOrder] = guards
	}
	if s.saysSatisfyAny() {
		s.satisfyAny()
	}

	for _, d := range s.lines {
		switch runs, spoken := runsPHP(d); {
		case spoken && runs:
			s.settled[byHandler] = nil
		case spoken:
			s.settled[byHandler] = []*Guard{s.guard(Guard{Kind: NoPHP, Line: d.line})}
		}
	}
}

func isNoRequire(d *directive) bool {
	return !strings.HasPrefix(strings.TrimPrefix(d.name, "<"), "require")
}

// unclearAt returns the guards for a refusal that is not understood.
func (s *section) unclearAt(line int) []*Guard {
	return []*Guard{s.guard(Guard{Line: line, Unclear: true})}
}

// require returns the guards of a Require, or of a section of those. A request must pass them all.
func (s *section) require(d *directive) (all []*Guard) {
	inside := slices.DeleteFunc(slices.Clone(d.inside), isNoRequire)
	whole := len(inside) > 0 && len(inside) == len(d.inside)
	switch {
	case d.name == "<requireany" && whole:
		return s.requireAny(inside)
	case d.name == "<requireall" && whole:
		for _, d := range inside {
			all = append(all, s.require(d)...)
		}
		return all
	case d.says("all", "granted"):
		return nil
	case d.says("all", "denied"):
		return []*Guard{s.guard(Guard{Kind: Deny, Line: d.line})}
	case d.says("local"):
		return s.only(d.line, []string{"localhost"})
	case d.says("ip"):
		return s.only(d.line, d.args[1:])
	case d.says("not", "ip"):
		return s.ban(d.line, d.args[2:])
	case d.says("valid-user"):
		users := s.last("authuserfile").arg(0)
		understood := s.last("authtype").says("basic") && filepath.IsAbs(users)
		realm := strings.Join(s.last("authname").args, " ")
		return []*Guard{s.guard(Guard{Kind: Password, Line: d.line, Users: users, Realm: realm, Unclear: !understood})}
	}
	return s.unclearAt(d.line)
}

// requireAny returns the guards of several Require, of which a request must meet one.
func (s *section) requireAny(all []*directive) []*Guard {
	var ways [][]*Guard
	for _, d := range all {
		ways = append(ways, s.require(d))
	}
	return s.either(ways)
}

// either returns the guards for a request that must pass all those of one way.
func (s *section) either(ways [][]*Guard) []*Guard {
	if slices.ContainsFunc(ways, func(way []*Guard) bool { return len(way) == 0 }) {
		return nil
	}

	is := func(way []*Guard, kind Kind) bool { return len(way) == 1 && way[0].Kind == kind && !way[0].Unclear }
	result := ways[0]
	for _, way := range ways[1:] {
		switch {
		case is(way, Deny):
		case is(result, Deny):
			result = way
		case is(result, Addresses) && is(way, Addresses):
			result[0].Allowed = append(result[0].Allowed, way[0].Allowed...)
		default:
			return s.unclearAt(result[0].Line)
		}
	}
	return result
}

// saysSatisfyAny looks only at the section's own lines. One with Order, Allow or Deny inherits no Satisfy.
func (s *section) saysSatisfyAny() bool {
	return (&section{lines: s.lines}).last("satisfy").says("any")
}

// revives reports whether s ends the Satisfy any of an earlier section, so that a Require that it had waived counts again.
func (s *section) revives(earlier *section) bool {
	ordered, orders := s.settled[byOrder]
	_, requires := s.settled[byRequire]
	ends := orders && !requires && !s.saysSatisfyAny() && !isDenial(ordered)
	return ends && earlier.waived && earlier.scope.overlaps(s.scope)
}

// changesUsers reports whether s inherits the Require of an earlier section, but names another htpasswd file for it.
func (s *section) changesUsers(earlier *section) bool {
	if _, requires := s.settled[byRequire]; requires {
		return false
	}
	return slices.ContainsFunc(earlier.settled[byRequire], func(g *Guard) bool {
		users := (&section{lines: s.lines}).last("authuserfile").arg(0)
		return g.Kind == Password && users != "" && users != g.Users &&
			match{scope: g.Scope, except: g.Except}.overlaps(s.scope)
	})
}

func isDenial(guards []*Guard) bool { return len(guards) == 1 && guards[0].Kind == Deny }

// satisfyAny lets a request pass by Require or by Order, where it would otherwise need both.
func (s *section) satisfyAny() {
	ordered, spoken := s.settled[byOrder]
	required, both := s.settled[byRequire]
	switch {
	case spoken && both:
		s.waived = len(required) > 0 && !isDenial(ordered)
		s.settled[byRequire], s.settled[byOrder] = s.either([][]*Guard{required, ordered}), nil
	case spoken && len(ordered) == 0:
		s.settled[byRequire] = nil
	}
}

// order returns the guards of Order, Allow and Deny, and whether the section has any of those.
func (s *section) order() (guards []*Guard, spoken bool) {
	from := map[string][]string{}
	line, allowFirst := 0, false
	for _, d := range s.lines {
		switch {
		case d.name == "order":
			allowFirst = !strings.HasPrefix(strings.ToLower(d.arg(0)), "deny")
		case (d.name == "allow" || d.name == "deny") && d.says("from"):
			from[d.name] = append(from[d.name], strings.Fields(strings.ToLower(strings.Join(d.args[1:], " ")))...)
		default:
			continue
		}
		line = cmp.Or(line, d.line)
	}

	allowed, denied := from["allow"], from["deny"]
	allowsAll, deniesAll := slices.Contains(allowed, "all"), slices.Contains(denied, "all")
	switch {
	case !allowFirst && (allowsAll || len(denied) == 0), allowsAll && len(denied) == 0:
		return nil, line > 0
	case allowFirst && deniesAll, (allowFirst || deniesAll) && len(allowed) == 0:
		return []*Guard{s.guard(Guard{Kind: Deny, Line: line})}, true
	case deniesAll, len(denied) == 0:
		return s.only(line, allowed), true
	case allowsAll, !allowFirst:
		return s.ban(line, denied), true
	}
	return s.unclearAt(line), true
}

// ban returns the guard for a list of those who are kept out.
func (s *section) ban(line int, banned []string) []*Guard {
	isOther := func(text string) bool { return networks(text) == nil || strings.HasSuffix(text, "/0") }
	return []*Guard{s.guard(Guard{Line: line, Unclear: true, Filter: !slices.ContainsFunc(banned, isOther)})}
}

// only returns the guard that allows nobody but these addresses.
func (s *section) only(line int, written []string) []*Guard {
	var allowed []string
	for _, text := range written {
		some := networks(text)
		if some == nil {
			return s.unclearAt(line)
		}
		allowed = append(allowed, some...)
	}
	return []*Guard{s.guard(Guard{Kind: Addresses, Line: line, Allowed: allowed, Unclear: allowed == nil})}
}

// networks reads an address, a network, or the first bytes of one, such as "192.168". It returns nil for anything else.
func networks(text string) []string {
	if text == "localhost" {
		return []string{"127.0.0.0/8", "::1"}
	}
	if address, err := netip.ParseAddr(text); err == nil {
		return []string{address.String()}
	}
	if network, err := netip.ParsePrefix(text); err == nil {
		return []string{network.Masked().String()}
	}

	text, mask, hasMask := strings.Cut(text, "/")
	bits, _ := net.IPMask(net.ParseIP(mask).To4()).Size()
	if !hasMask {
		text = strings.TrimSuffix(text, ".")
		given := min(strings.Count(text, ".")+1, net.IPv4len)
		text += strings.Repeat(".0", net.IPv4len-given)
		bits = 8 * given
	}
	address, err := netip.ParseAddr(text)
	if err != nil || !address.Is4() || bits == 0 {
		return nil
	}
	return []string{netip.PrefixFrom(address, bits).Masked().String()}
}

// runsPHP reports whether a directive turns PHP on or off, if it does either.
func runsPHP(d *directive) (runs, spoken bool) {
	value := strings.ToLower(d.arg(0))
	isPHP := func(ext string) bool { return strings.EqualFold(strings.TrimPrefix(ext, "."), "php") }
	namesPHP := slices.ContainsFunc(d.args, isPHP)

	switch d.name {
	case "php_flag", "php_admin_flag", "php_value", "php_admin_value":
		return slices.Contains([]string{"on", "1", "true", "yes"}, strings.ToLower(d.arg(1))), value == "engine"
	case "sethandler":
		return strings.Contains(value, "php") || strings.HasPrefix(value, "proxy:"), true
	case "removehandler", "removetype":
		return false, namesPHP
	case "addhandler", "addtype":
		return strings.Contains(value, "php") || strings.Contains(value, "fcgi"), namesPHP
	}
	return false, false
}
