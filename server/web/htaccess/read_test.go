package htaccess

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"pogod/internal/testseed"
)

func (s Scope) short() string {
	if patterns := s.Patterns(); patterns != nil {
		return strings.Join(patterns, " ")
	}
	return "regex"
}

// summary has the guards of a file, with "; " between them.
func summary(f *File) string {
	names := map[Kind]string{
		Deny: "deny", NoPHP: "nophp", Password: "password", Addresses: "allow", Replace: "to",
		Redirect: "redirect",
	}
	var all []string
	for _, g := range f.Guards {
		text := fmt.Sprint(names[g.Kind], " ", g.Scope.short(), " ", g.Target, " ", g.Users, " ", g.Realm, " ",
			strings.Join(append(g.Allowed, g.Methods...), " "))
		if g.Filter {
			text = "filter"
		} else if g.Wider {
			text = "wider " + g.Scope.short()
		} else if g.Unclear {
			text = "unclear " + g.Scope.short()
		}
		for _, s := range g.Except {
			text += " but " + s.short()
		}
		all = append(all, strings.Join(strings.Fields(text), " "))
	}
	return strings.Join(all, "; ")
}

const login = "AuthType Basic|AuthName \"The staff\"|AuthUserFile /etc/users|"

// samples are files in /d/, with | between their lines and ¦ for the | of an expression.
var samples = []struct{ text, want string }{
	{"", ""},
	{"Require all denied", "deny /d/**"},
	{"\t REQUIRE  All\tDenied # everybody", "deny /d/**"},
	{"Require \\|all denied", "deny /d/**"},
	{"# Require all denied|#Deny from all|Options -Indexes|Require all granted", ""},
	{"deny from all", "deny /d/**"},
	{"Order Allow,Deny", "deny /d/**"},
	{"Order allow, deny|Allow from all|Deny from all", "deny /d/**"},
	{"Order allow,deny|Allow from all", ""},
	{"Order deny,allow|Deny from all|Allow from all", ""},
	{
		"<IfModule mod_authz_core.c>|Require all denied|</IfModule>|" +
			"<IfModule !mod_authz_core.c>|Deny from all|</IfModule>",
		"deny /d/**",
	},
	{"<IfModule !mod_rewrite.c>|Require all denied|</IfModule>", ""},
	{"<IfModule !litespeed>|Require all denied", "deny /d/**"},
	{"<IfVersion < 2.4>|Deny from all|</IfVersion>|<IfVersion >= 2.4>|Require local", "allow /d/** 127.0.0.0/8 ::1"},
	{`"" a|Require all denied`, "deny /d/**"},
	{"<FilesMatch (a¦b){999}>|Require all denied", "unclear /d/**"},
	{"</Files>|Require all denied", "deny /d/**"},

	{"<Files config.php>|Require all denied|</Files>", "deny /d/**/config.php"},
	{`<files "*.sql" >|deny from all|</files>`, "deny /d/**/*.sql"},
	{"<Files *>|Deny from all|</Files>", "deny /d/**"},
	{"<Files 'my notes.txt'>|Deny from all|</Files>", "deny /d/**/my notes.txt"},
	{`<FilesMatch "\.(ini¦logs?)$">|Require all denied|</FilesMatch>`, "deny /d/**/*.ini /d/**/*.log /d/**/*.logs"},
	{`<Files ~ "^([._]ht¦README$)">|Require all denied|</Files>`, "deny /d/**/.ht* /d/**/_ht* /d/**/README"},
	{`<FilesMatch "(?i)\.php\d*$">|Require all denied|</FilesMatch>`, "deny regex"},
	{`<FilesMatch "\.(?!css$)">|Require all denied|</FilesMatch>`, "wider /d/**/*.*"},
	{`<FilesMatch "\.sql$¦^(_(?!(a¦[)])).*¦Tag)$">|Deny from all`, "deny /d/**/*.sql /d/**/Tag; wider /d/**/_*"},
	{`<FilesMatch "(?<!\.min)\.js$">|Require ip 10.0.0.1`, "allow /d/**/*.js 10.0.0.1 but /d/**/*.min.js"},
	{`<FilesMatch "^(?!a\.php$).*\.php$">|Deny from all`, "deny /d/**/*.php but /d/**/a.php"},
	{`<FilesMatch "(?<!a)b">|Deny from all`, "wider /d/**/*b*"},
	{`<FilesMatch "^[(?!]a$">|Deny from all`, "deny regex"},
	{`Deny from all|<FilesMatch "\.css$¦^(?!secret)">|Allow from all`, "deny /d/** but /d/**/*.css"},
	{`<FilesMatch "(a)\1">|Deny from all`, "unclear /d/**"},
	{`<FilesMatch "(?!a">|Deny from all`, "unclear /d/**"},
	{"<Files a/b>|Deny from all", ""},
	{`<If "%{REQUEST_URI} =~ m#^/d/logs/#">|Require all denied|</If>|<Files a>|Require all granted`, "deny /d/logs/**"},
	{`<If "%{REQUEST_URI} =~ /\.log$/">|Require all denied`, "deny /d/**/*.log"},
	{`<If "%{REQUEST_URI} =~ m#a# && %{HTTPS} =~ m#b#">|Require all denied`, "unclear /d/**"},
	{`<Files *.log>|<If "%{REQUEST_URI} =~ m#/old/#">|Require all denied`, "unclear /d/**/*.log"},
	{"Require all denied|<Files *.css>|Require all granted|</Files>", "deny /d/** but /d/**/*.css"},
	{"<Files *.css>|Require all granted|</Files>|Require all denied", "deny /d/** but /d/**/*.css"},
	{"Deny from all|<Files *.css>|Require all granted|</Files>", "deny /d/**"},
	{"<Files *.php>|Deny from all|</Files>|<Files a.php>|Allow from all|</Files>", "deny /d/**/*.php but /d/**/a.php"},
	{"<Files a.php>|Allow from all|</Files>|<Files *.php>|Deny from all|</Files>", "deny /d/**/*.php"},
	{"<Files *.php>|Deny from all|</Files>|<Files a.css>|Allow from all|</Files>", "deny /d/**/*.php"},
	{"Require all denied|<If \"%{HTTPS} == 'on'\">|Require all granted|</If>", "deny /d/**"},
	{"<If \"%{HTTPS} != 'on'\">|Require all denied|</If>", "unclear /d/**"},
	{"<Limit GET POST>|Deny from all|</Limit>", "deny /d/**"},
	{"<Limit PUT delete>|Deny from all|</Limit>", "deny /d/** PUT DELETE"},
	{
		"<LimitExcept GET POST PROPFIND PROPPATCH MKCOL COPY MOVE LOCK UNLOCK>|Deny from all",
		"filter; deny /d/** PUT PATCH DELETE OPTIONS TRACK DEBUG",
	},

	{"Require ip 10.1 192.168.1.7/24|Require ip ::1", "allow /d/** 10.1.0.0/16 192.168.1.0/24 ::1"},
	{"Deny from all|Allow from 10.0.0.0/255.0.0.0 172.16.", "allow /d/** 10.0.0.0/8 172.16.0.0/16"},
	{"Require all denied|Require ip 10.0.0.1", "allow /d/** 10.0.0.1"},
	{"Deny from all|Allow from office.example", "unclear /d/**"},
	{"Require ip", "unclear /d/**"},
	{"Order allow,deny|Allow from all|Deny from 10.0.0.1", "filter"},
	{"Order allow,deny|Allow from all|Deny from env=private", "unclear /d/**"},
	{"<RequireAll>|Require all granted|Require not ip 10.0.0.1|</RequireAll>", "filter"},

	{login + "Require valid-user", "password /d/** /etc/users The staff"},
	{login + "<Files a.php>|Require valid-user|</Files>", "password /d/**/a.php /etc/users The staff"},
	{login + "Require user ann", "unclear /d/**"},
	{login + "AuthType Digest|Require valid-user", "unclear /d/**"},
	{login + "AuthUserFile .htpasswd|Require valid-user", "unclear /d/**"},
	{login + "Require valid-user|Require ip 10.0.0.1", "unclear /d/**"},
	{login + "Require valid-user|Deny from all|Allow from 10.0.0.1|Satisfy any", "unclear /d/**"},
	{login + "Require valid-user|Deny from all|Satisfy any", "password /d/** /etc/users The staff"},
	{
		login + "<RequireAll>|Require valid-user|Require ip 10.0.0.1|</RequireAll>",
		"password /d/** /etc/users The staff; allow /d/** 10.0.0.1",
	},
	{
		login + "Require valid-user|<Files ajax.php>|Order allow,deny|Allow from all|Satisfy any|</Files>",
		"password /d/** /etc/users The staff but /d/**/ajax.php",
	},
	{"Satisfy any|<Files a>|Require all granted|Deny from all", "deny /d/**/a"},
	{login + "Require valid-user|Allow from all|Satisfy any|<Files a>|Allow from all", "unclear /d/**/a"},
	{"Satisfy any|<Files a>|Require all denied|Allow from all", "deny /d/**/a"},
	{
		login + "Require valid-user|Deny from all|Satisfy any|<Files a>|Allow from all",
		"password /d/** /etc/users The staff",
	},

	{"<IfModule php7_module>|php_flag engine off|</IfModule>|<IfModule php_module>|php_flag engine Off", "nophp /d/**"},
	{"php_value engine 0", "nophp /d/**"},
	{"php_flag engine on|php_flag display_errors off|SetHandler application/x-httpd-php", ""},
	{"RemoveHandler .phtml .php", "nophp /d/**"},
	{"AddType text/plain php", "nophp /d/**"},
	{"AddType text/plain .md|AddHandler application/x-httpd-ea-php82 .php", ""},
	{"<Files *.php>|SetHandler none|</Files>", "nophp /d/**/*.php"},

	{"RewriteEngine On|RewriteRule ^(logs¦tmp)/ - [F,L]", "deny /d/logs/** /d/tmp/**"},
	{"RewriteRule .* - [R=404]", "deny /d/**"},
	{"RewriteRule ^ - [forbidden]", "deny /d/**"},
	{`RewriteRule ^inc/[^/]+\.php$ - [L, F]`, "deny regex"},
	{`RewriteRule \.sql$ - [NC,F]`, "deny regex"},
	{"RewriteEngine off|RewriteRule .* - [F]", ""},
	{`RewriteRule ^a\.php$ - [L]|RewriteRule ^.*$ - [F]`, "deny /d/** but /d/a.php"},
	{
		"RewriteCond %{HTTP_REFERER} !^$|RewriteRule ^img/ - [F]|RewriteRule ^tmp/ - [G]",
		"filter; deny /d/tmp/**",
	},
	{"RewriteRule !^inc/ - [S=1]|RewriteRule ^inc/ - [F]", "deny /d/inc/**"},
	{"RewriteRule ^inc/a - [S=1]|RewriteRule ^inc/ - [F]", "unclear /d/inc/**"},
	{"RewriteRule ^a - [C]|RewriteRule ^inc/ - [F]", "unclear /d/inc/**"},
	{`RewriteRule !\.css$ - [F]`, "deny /d/** but /d/**/*.css"},
	{`RewriteRule ^\.(?!well-known/) - [F]`, "deny /d/.*/** but /d/.well-known/**"},
	{"RewriteCond %{REQUEST_URI} !^/d/a/open/|RewriteRule ^a/ - [F]", "deny /d/a/** but /d/a/open/**"},
	{
		"RewriteCond %{REQUEST_URI} ^/d/a/ [OR]|RewriteCond %{REQUEST_URI} =/d/b|RewriteRule .* - [F]",
		"deny /d/a/**; deny /d/b",
	},
	{"RewriteCond %{REQUEST_URI} ^/d/a/ [OR]|RewriteCond %{HTTPS} off|RewriteRule .* - [F]", "unclear /d/**"},
	{"RewriteCond %{REQUEST_URI} !^/d/a/ [OR]|RewriteCond %{HTTPS} off|RewriteRule .* - [F]", "unclear /d/**"},
	{"RewriteCond %{REQUEST_FILENAME} -f|RewriteRule ^a/ - [F]", "wider /d/a/**"},
	{"RewriteCond %{REQUEST_FILENAME} !-f|RewriteRule ^a/ - [R=404]", "unclear /d/a/**"},

	{"RewriteRule ^content/(.*) index.php [L]", "to /d/content/** /d/index.php"},
	{`RewriteRule \.md$ /error [L]`, "to /d/**/*.md /error"},
	{"RewriteRule ^a/(.*) index.php?p=$1", "unclear /d/a/**"},
	{"RewriteCond $1 !^img/|RewriteRule ^(.*)$ index.php", "to /d/** /d/index.php but /d/img/** but /d/index.php"},
	{"RewriteCond %{REQUEST_FILENAME} !-f|RewriteCond %{REQUEST_FILENAME} !-d|RewriteRule ^ index.php", ""},
	{"RewriteCond %{HTTP_HOST} ^m|RewriteRule ^ mobile.php", "unclear /d/** but /d/mobile.php"},
	{"RewriteCond %{HTTP_COOKIE} !member|RewriteRule ^a/ index.php", "unclear /d/a/**"},
	{"<Files *.sql>|RewriteRule ^ /a.php", "unclear /d/**/*.sql"},
	{`RewriteCond %{REQUEST_FILENAME}\.php -f|RewriteRule ^(.*)$ $1.php [L]`, ""},
	{"RewriteCond %{HTTP_ACCEPT} webp|RewriteRule ^a/ convert.php", ""},
	{"RewriteCond %{DOCUMENT_ROOT}/cache/$1.html -f|RewriteRule (.*) cache/$1.html", ""},
	{`RewriteCond %{REQUEST_URI} ^/d/a/|RewriteRule \.txt$ b.php`, "to /d/a/**/*.txt /d/b.php"},
	{`RewriteCond %{REQUEST_URI} \.txt$|RewriteCond $0 ^a/|RewriteRule .* b.php`, "to /d/a/**/*.txt /d/b.php"},
	{`RewriteCond %{REQUEST_URI} \.txt$|RewriteRule /old b.php`, "wider /d/**/*.txt"},

	{"RewriteCond %{REQUEST_METHOD} ^(PUT¦TRAC[EK])|RewriteRule .* - [F]", "deny /d/** PUT TRACK"},
	{"RewriteCond %{REQUEST_METHOD} =TRACE|RewriteRule .* - [F]", ""},
	{"RewriteCond %{REQUEST_METHOD} POST|RewriteCond %{HTTP_REFERER} !shop|RewriteRule ^a - [F]", "filter"},
	{"RewriteCond %{HTTP_USER_AGENT} !secret|RewriteRule ^a/ - [F]", "unclear /d/a/**"},
	{"RewriteCond %{QUERY_STRING} script [OR]|RewriteCond $0 ^a/|RewriteRule .* - [F]", "deny /d/a/**; filter"},
	{"RewriteCond %{QUERY_STRING} export|RewriteRule ^a/ - [F]", "unclear /d/a/**"},
	{"RewriteRule !^a/ - [S=1]|RewriteRule ^a/ - [F]|RewriteRule ^b/ - [F]", "deny /d/a/**; deny /d/b/**"},
	{"RedirectMatch 403 [a-z]{2000,}", "filter"},

	{"RewriteRule ^files/ /login [R]", "redirect /d/files/** /login"},
	{"RedirectMatch 301 ^/d/files/ /", "redirect /d/files/** /"},
	{"Redirect /d/files /", "redirect /d/files /; unclear regex"},
	{"RewriteRule ^FILES/A /login [R,NC]", "redirect regex /login"},
	{"RedirectMatch ^/d/files/ /no%20access.html", "unclear /d/files/**"},
	{"RewriteCond %{HTTP_HOST} !^intranet|RewriteRule ^files/ / [R]", "unclear /d/files/**"},
	{"<Files *.sql>|Redirect 302 /", "unclear /d/**/*.sql"},
	{"RewriteCond %{HTTP_ACCEPT} text/html|RewriteRule ^files/ - [F]", "unclear /d/files/**"},
	{"RewriteCond %{HTTP:User-Agent} Chrome|RewriteRule ^files/ - [F]", "unclear /d/files/**"},
	{"RewriteCond %{HTTP:Accept-Language} ^$|RewriteRule .* - [F]", "filter"},
	{"RewriteCond %{DOCUMENT_ROOT}/files/$1.txt -f|RewriteRule ^files/(.*) /login.php", "unclear /d/files/**"},
	{"RewriteRule ^files/(.*) /new/$1 [R]", ""},
	{"RewriteCond %{HTTPS} off|RewriteRule ^ https://a.example/ [R]", ""},
	{"RewriteCond %{HTTP_COOKIE} !member|RewriteRule ^files/(.*) /login/$1 [R]", "unclear /d/files/**"},

	{"RedirectMatch 403 ^.*/data/", "deny /d/*/**/data/** /d/data/**"},
	{"RedirectMatch 403 /d/", "deny /d/*/**/d/** /d/d/** /d/**"},
	{"RedirectMatch 403 ^/d/logs/", "deny /d/logs/**"},
	{"RedirectMatch 404 ^/elsewhere/", "unclear /d/**"},
	{"Redirect 403 /d/logs/", "deny /d/logs/** /d/logs"},
	{"Redirect 301 /d/old /d/new|RewriteRule ^a$ /b [R=301]", ""},
}

// someNames lists a folder that has only the folder "files".
func someNames(dir string) []string {
	return map[string][]string{"": {"files"}, "files/": {"a.txt"}}[dir]
}

func sample(text string) string { return strings.NewReplacer("|", "\n", "¦", "|").Replace(text) }

func TestRead(t *testing.T) {
	t.Parallel()
	for _, c := range samples {
		f := read("/d/", sample(c.text), someNames)
		f.open(f)
		if got := summary(f); got != c.want {
			t.Errorf("%s\n got %s\nwant %s", c.text, got, c.want)
		}
	}
}

func TestOthersAreThoseThatWouldBeMissed(t *testing.T) {
	t.Parallel()
	f := read("/", sample("Options -Indexes|RewriteEngine On|RewriteRule ^ index.php [L]|RewriteRule ^a$ b.php|"+
		"Require all denied|<Files *.css>|Header set A b|</Files>|<Limit GET>|Allow from all|</Limit>"), someNames)
	if got := fmt.Sprint(f.Others); got != "[{4 RewriteRule} {7 Header} {10 Allow}]" {
		t.Error(got)
	}
}

// A scope has a path exactly if Apache's search in the name, below the folder or in the whole path finds something.
func TestScopesMatchWhatTheExpressionFinds(t *testing.T) {
	t.Parallel()
	random := testseed.Rand(2)
	join := func(most int, from ...string) (text string) {
		for range 1 + random.IntN(most) {
			text += from[random.IntN(len(from))]
		}
		return text
	}

	compared := 0
	for range 200 {
		expr := join(5, "a", "b",
			".", ".*", `\.`, "^", "$", "|", "/", "(a|^b)", "(b$|/)", "[+-a]", "b?", "(?i:A)", "a+")
		inName, isName := named("/d/", expr)
		inPath, isPath := below("/d/", expr)
		inWhole, isWhole := within("/a/", expr)
		if !isName || !isPath || !isWhole {
			continue
		}

		re := regexp.MustCompile(expr)
		for range 40 {
			name := join(4, "a", "b", ".", "A")
			rest := join(1, "", "a/", "b/a/") + name
			if inName.Has("/d/"+rest) != re.MatchString(name) || inPath.Has("/d/"+rest) != re.MatchString(rest) ||
				inName.Has("/da/"+rest) || inPath.Has("/"+rest) {
				t.Fatalf("%s about %s: %s and %s", expr, rest, inName.Regex(), inPath.Regex())
			}
			if inWhole.Has("/a/"+rest) != re.MatchString("/a/"+rest) || inWhole.Has("/b/"+rest) {
				t.Fatalf("%s about /a/%s: %s", expr, rest, inWhole.Regex())
			}
			compared++
		}
	}
	if compared < 4_000 {
		t.Errorf("only %d paths were compared", compared)
	}
}

func TestSomePatternsStayWithinTheScope(t *testing.T) {
	t.Parallel()
	for expr, want := range map[string]string{
		`(?i)\.(png|gif)$`: "/d/**/*.png /d/**/*.gif", `^a/b\.php`: "/d/a/b.php*/**",
		`^a-[^/]+/b.c$`: "/d/a-*/b.c", `^a\d+$`: "", `^a\b`: "",
	} {
		s, _ := below("/d/", expr)
		if got := strings.Join(s.SomePatterns(), " "); got != want {
			t.Errorf("%s: %s", expr, got)
		}
	}
}

func TestManyRewrites(t *testing.T) {
	t.Parallel()
	redirects := strings.Repeat("RewriteCond %{REQUEST_URI} a\nRewriteRule a /b [R]\n", maxRewrites+1)
	if f := read("/", redirects, someNames); f.Err != nil {
		t.Error(f.Err)
	}
	if f := read("/", strings.Repeat("RewriteRule a b\n", maxRewrites+1), someNames); f.Err == nil {
		t.Error("the work has no bound")
	}
}

func FuzzRead(f *testing.F) {
	for _, c := range samples {
		f.Add(sample(c.text))
	}
	f.Fuzz(func(t *testing.T, text string) {
		file := read("/d/", text, someNames)
		file.open(file)
		for _, g := range file.Guards {
			if g.Kind == "" || g.Scope.Has("/other/a") {
				t.Errorf("%+v", g)
			}
			g.Scope.Patterns()
		}
	})
}
