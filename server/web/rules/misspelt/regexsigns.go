package misspelt

import (
	"cmp"
	"regexp"
	"sync"
)

// foreign finds another syntax in an expression. Most such expressions can match, but only a path that no site has.
func (e *expression) foreign() *Finding {
	for _, s := range regexSigns() {
		if f := s.in(e.text, e.use); f != nil && (s.needs == "" || e.needs(s.needs)) {
			f.Literal = cmp.Or(f.Literal, "if paths do have that text, put its special character in brackets, such as [?]")
			return f
		}
	}
	return nil
}

// outsideBrackets compiles a shape that begins neither within [...] or \Q...\E, nor after a backslash. $1 is the text
// before it.
func outsideBrackets(shape string) *regexp.Regexp {
	const class = `\[\^?\]?(?:\\.|\[:\^?\w+:\]|[^\]\\])*\]`
	return regexp.MustCompile(`^((?:\\[^Q]|` + class + `|[^\\\[])*?)(?:` + shape + `)`)
}

const (
	onlyTheExpression = "regex takes only the expression, without the rest of another server's line"
	noQuery           = "rules see only the path of a URL, and no query: match the path alone, or check the query in PHP"
)

var regexSigns = sync.OnceValue(func() []sign {
	return []sign{
		{
			shape: regexp.MustCompile(`^\s*(<?(?i:Rewrite(Rule|Cond)|RedirectMatch|(Files|Location|Directory)(Match)?|` +
				`path_regexp)\s+[\\^/"~(%\d]|(GET|POST|PUT|PATCH|DELETE|ANY|path:)\s+\^?/)`),
			reason: onlyTheExpression + ": remove the words before it",
		},
		{
			shape:  outsideBrackets(`(?:\s+-)?\s+\[(?:F|G|NC|R=\d+|[A-Z]+(?:=\d+)?(?:,[A-Z]+(?:=\d+)?)+)\]$|\s+\{$`),
			reason: onlyTheExpression, replace: "${1}", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`^[~=](\\\.[\w(]|/(?:\w|\(\w|\\\.))`),
			reason: "nginx's operator is no part of an expression", replace: "${1}",
		},
		{
			shape:  regexp.MustCompile(`^m#(.+)#$|^m!(.+)!$`),
			reason: "Apache's m and its delimiters are no part of an expression", replace: "${1}${2}",
		},
		{
			shape:  regexp.MustCompile(`^\^` + documentRoot + `(/[\w(])`),
			reason: onTheDisk, replace: "^${1}", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`^\^\.(/\w)`),
			reason: "a path begins with its slash, and no dot comes before that", replace: "^${1}",
		},
		{
			shape:  regexp.MustCompile(`^!(\\\.|/|\^)`),
			reason: "a ! negates nothing here: leave regex out, and list the paths in except",
		},
		{
			shape:  regexp.MustCompile(`^\s+([/^]|\\\.)|([\w/$)])\s+$`),
			reason: "the space at its end or beginning is part of the expression", replace: "${1}${2}", guardsOnly: true,
		},
		{
			shape:  outsideBrackets(`([\w$)]) +\| +([\w^/\\])`),
			reason: "the spaces around | are part of the expression", replace: "${1}${2}|${3}", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`^\(?https?\??:\\?/\\?/(?:\(www\\?\.\)\?)?[\w-]+(?:\\?\.[\w-]+)+(?::\d+)?(\\?/)`),
			reason: "rules see only the path of a URL, and the host belongs in host", replace: "^${1}",
		},
		{
			shape:  outsideBrackets(`(/|/\w+-|\\\.)\{[A-Za-z_]\w*(?:\?|[<:][^/]*?)?\}`),
			reason: "an expression has no parameters as a route has", replace: "${1}${2}[^/]+",
		},
		{
			shape:  outsideBrackets(`/:[a-z_]\w*(/|\$|$)`),
			reason: "an expression has no parameters as a route has", replace: "${1}/[^/]+${2}",
		},
		{
			shape:  outsideBrackets(`(?:\\?\.|/)\{[A-Za-z][\w.-]*(?:, ?[\w.-]+)+\}|\\\.\(\w+(?:, ?\w+)+\)`),
			reason: "a comma does not mean either in an expression: write (a|b)", needs: ",",
		},
		{
			shape:  outsideBrackets(`\\\.\w+[,; ] ?\\\.\w|\w, ?/\w`),
			reason: "each entry is one expression: write several as a list", needs: ",; ", guardsOnly: true,
		},
		{
			shape:  outsideBrackets(`\\\(\w+\\\|\w`),
			reason: `\( and \| are the characters themselves here: write (a|b)`, needs: "|",
		},
		{
			shape:  outsideBrackets(`(\w)/\*(?:(/\w)|\\?(\.[\w(]))|\^/\*\.\w`),
			reason: "/* means any number of slashes in an expression: write /[^/]* for any name, or use path",
		},
		{
			shape:  outsideBrackets(`\\(\\(?:\.[\w(]|[dw][+*{]|/\w))`),
			reason: "two backslashes match a backslash", replace: "${1}${2}", needs: `\`,
		},
		{
			shape:  regexp.MustCompile(`(\\\.(?:\w+|\([\w|?:]+\)))\\\$$`), // as a shell script writes it
			reason: `\$ is a dollar sign, and not the end`, replace: "${1}$$", needs: "$",
		},
		{
			shape:  regexp.MustCompile("\b"),
			reason: `\b is a backspace between double quotes: use single quotes`, needs: "\b",
		},
		{shape: outsideBrackets(`[\w/)]\\\?(?:[^$]|$)|\\\?.*=`), reason: noQuery, needs: "?"},
		{shape: regexp.MustCompile(`^\\\?\w`), reason: noQuery, needs: "?"},
		{shape: outsideBrackets(`(?:\[\\?\?&\]|\[&\\?\?\]|\((?:\?:)?(?:\^|\\\?)\|&\))\w+=`), reason: noQuery, needs: "?&"},
		{
			// Other names may be part of a path, as in /image/width=80.
			shape:  regexp.MustCompile(`^(?:\(\?i\))?(?:author|action|option|page_id|rest_route|XDEBUG_SESSION\w*)=`),
			reason: noQuery,
		},
		{
			shape:  regexp.MustCompile(`^(?:[\w-]+\\?\.)+(?:com|net|org)(\\?/\w)`),
			reason: "rules see only the path of a URL, and the host belongs in host", replace: "^${1}",
			literal: "if a folder has that name, begin with a slash", guardsOnly: true,
		},
		{
			shape:  regexp.MustCompile(`^(\^/\((?:\?:)?(?:[^()\[\\]*\|)?)/(\w)`),
			reason: "one of its alternatives has the slash twice", replace: "${1}${2}", guardsOnly: true,
		},
		{
			shape:  outsideBrackets(`(\\\.|/)\[(\w\w+(?:\|\w\w+)+)\]($|[^*+{])`),
			reason: "brackets match one character", replace: "${1}${2}(${3})${4}",
			literal: "if you mean that, put the | last",
		},
		{
			shape:  outsideBrackets(`/\(?%[a-z]{3,}(?:[._][a-z]+)+%`),
			reason: "Symfony's parameters are only text here: write the value, such as (en|de)",
		},
		{
			shape:  outsideBrackets(`/#!?/`),
			reason: "browsers do not send what follows a #: guard the paths that the page asks for", needs: "#",
		},
		{
			// `%2e%2e` and `%00` pass: they may be meant for a path that was encoded twice.
			shape: outsideBrackets(`/[\w.-]*%(?:20|40|7[Ee])\w|[a-zA-Z]{3}%20|` +
				`%(?i:c[2-9a-f]|[de][0-9a-f])%(?i:[9ab][0-9a-f]|8[1-9a-f])`),
			reason: "rules see a path decoded: write the character itself, such as a space for %20",
			needs:  "%", guardsOnly: true,
		},
	}
})
