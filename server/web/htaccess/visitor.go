package htaccess

import (
	"regexp"
	"slices"
	"strings"
)

// A rule cannot ask for a query, a header or a cookie. What matters is whether such a condition keeps a file from an
// ordinary visitor, who has a browser, no cookie, no query, and an address that nobody has listed.

// ordinaryValues returns what a variable may have in the request of such a visitor. It is empty if that is not known.
func ordinaryValues(variable string) []string {
	variable = strings.ToUpper(variable)
	switch strings.NewReplacer(":", "_", "-", "_").Replace(variable) {
	case "%{HTTP_USER_AGENT}":
		return []string{
			"Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0",
			"Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0.0.0 Safari/537.36",
		}
	case "%{HTTP_ACCEPT}":
		return []string{"text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8"}
	case "%{HTTP_ACCEPT_LANGUAGE}":
		return []string{"rm"} // a language for which a site has no pages of its own
	case "%{HTTP_SEC_FETCH_MODE}":
		return []string{"navigate"}
	case "%{REMOTE_ADDR}":
		return []string{"198.51.100.231"}
	}
	if isOptional(variable) && !namesSite(variable) {
		return []string{""}
	}
	return nil
}

var (
	isOptional = regexp.MustCompile(`^%\{(QUERY_STRING|HTTP[_:][\w-]+)\}$`).MatchString
	// namesSite reports whether a variable is about the host or the scheme.
	namesSite = regexp.MustCompile(`(?i)HOST\}|HTTPS|SERVER_|SCHEME|PROTO\}|SSL|CF-Visitor`).MatchString
	// namesVisitor reports whether a variable tells who the visitor is.
	namesVisitor = regexp.MustCompile(`(?i)COOKIE|REMOTE_|Authorization|Forwarded-For`).MatchString
	// isOverlong reports whether an expression asks for a thousand characters or more.
	isOverlong = regexp.MustCompile(`^[^!|]*\{[1-9]\d{3,},?\}[)$]*$`).MatchString
	// namesVariant reports whether a text names a file that is made of the requested one, such as its cached copy.
	namesVariant = regexp.MustCompile(`([$%]\d|%\{(REQUEST|SCRIPT)_).*[a-z]$`).MatchString
)

// sparesOrdinary reports whether a condition is surely false for an ordinary visitor.
func sparesOrdinary(d *directive) bool {
	if isOverlong(d.arg(1)) {
		return true
	}
	values := ordinaryValues(d.arg(0))
	for _, value := range values {
		holds, understood := holdsFor(d, value)
		if !understood { // only a negation would match a value that has nothing special
			return !strings.ContainsRune("<>-", rune((d.arg(1) + " ")[0])) && !strings.Contains(d.arg(1), "!")
		}
		if holds {
			return false
		}
	}
	return len(values) > 0
}

// holdsFor tests a value with the pattern of a condition.
func holdsFor(d *directive, value string) (holds, understood bool) {
	pattern, negated := strings.CutPrefix(d.arg(1), "!")
	expr, ok := asExpression(pattern)
	re, err := regexp.Compile(withCase(d, expr))
	if !ok || err != nil {
		return false, false
	}
	return re.MatchString(value) != negated, true
}

// asExpression returns the pattern of a condition as a regular expression, unless it is another kind of test.
func asExpression(pattern string) (expr string, ok bool) {
	if text, found := strings.CutPrefix(pattern, "="); found {
		return "^" + regexp.QuoteMeta(strings.Trim(text, `"`)) + "$", true
	}
	return pattern, pattern != "" && !strings.ContainsRune("!<>-", rune(pattern[0]))
}

// knownMethods stand for all methods, because a rule can only list some. pogod itself refuses TRACE.
var knownMethods = strings.Fields(`GET HEAD POST PUT PATCH DELETE OPTIONS TRACK DEBUG
	PROPFIND PROPPATCH MKCOL COPY MOVE LOCK UNLOCK`)

// inventedMethod stands for the other methods.
const inventedMethod = "INVENTED"

// methodsOf returns the methods for which one of some conditions holds, if they are all about the method.
func methodsOf(group []*directive) (methods []string, ok bool) {
	methods = []string{}
	for _, method := range append(slices.Clone(knownMethods), inventedMethod) {
		for _, d := range group {
			holds, understood := holdsFor(d, method)
			if !understood || !d.says("%{REQUEST_METHOD}") {
				return nil, false
			}
			if holds {
				methods = append(methods, method)
			}
		}
	}
	return slices.Compact(methods), true
}
