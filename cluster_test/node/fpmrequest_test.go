//go:build php && pages

package node_test

import (
	"strings"
)

// Code that many cases run.
const (
	showHeaders = "show(prefixed('HTTP_Y', $_SERVER), prefixed('Y', getallheaders()));"
	showPath    = "server('SCRIPT_NAME', 'PATH_INFO', 'PHP_SELF', 'DOCUMENT_URI', 'REQUEST_URI', 'SCRIPT_FILENAME');"
	showUser    = "server('PHP_AUTH_USER', 'PHP_AUTH_PW', 'PHP_AUTH_DIGEST', 'HTTP_AUTHORIZATION');"
)

// variableCases are the variables of RFC 3875, 4.1, and the ways to read them.
var variableCases = []pageCase{
	{
		name: "method and protocol", php: "server('REQUEST_METHOD', 'SERVER_PROTOCOL', 'GATEWAY_INTERFACE');",
		want: `["GET","HTTP/1.1","CGI/1.1"]`,
	},
	{name: "addresses", php: "server('REMOTE_ADDR', 'SERVER_ADDR');", want: `["127.0.0.1","127.0.0.1"]`},
	{name: "client port", php: "show($_SERVER['REMOTE_PORT'] > 0);", want: "[true]"},
	{name: "server port", php: "server('SERVER_PORT');", want: `["PORT"]`, differs: namedServer, ours: `["80"]`},
	{name: "server name", php: "server('SERVER_NAME', 'HTTP_HOST');", want: `["shop.example","shop.example"]`},
	{
		name: "host with a port", request: "GET / HTTP/1.0\r\nHost: shop.example:81\r\n\r\n",
		php: "server('SERVER_NAME', 'HTTP_HOST');", want: `["shop.example","shop.example:81"]`,
	},
	{
		name: "port of the host", request: "GET / HTTP/1.0\r\nHost: shop.example:81\r\n\r\n",
		php: "server('SERVER_PORT');", want: `["PORT"]`, differs: namedServer, ours: `["81"]`,
	},
	{
		name: "another host", request: "GET / HTTP/1.0\r\nHost: other.example\r\n\r\n", php: "server('SERVER_NAME');",
		want: `["shop.example"]`, differs: namedServer, ours: `["other.example"]`,
	},
	{
		name: "host in upper case", request: "GET / HTTP/1.0\r\nHost: SHOP.example\r\n\r\n",
		php: "server('SERVER_NAME', 'HTTP_HOST');", want: `["shop.example","SHOP.example"]`,
	},
	{
		name: "no host", request: "GET / HTTP/1.0\r\n\r\n", php: "server('SERVER_PROTOCOL', 'HTTP_HOST');",
		want: `["HTTP/1.0",null]`,
	},
	{name: "scheme", php: "server('REQUEST_SCHEME', 'HTTPS');", want: `["http",null]`},
	{name: "document root", php: "server('DOCUMENT_ROOT');", want: `["APP/public"]`},
	{name: "redirect status", php: "server('REDIRECT_STATUS');", want: `["200"]`},
	{
		name: "no query and no body", php: "server('QUERY_STRING', 'CONTENT_TYPE', 'CONTENT_LENGTH');",
		want: `["","",""]`,
	},
	{
		name: "type and length", request: ask("POST /\nContent-Type: a/b", "body"),
		php:  "server('CONTENT_TYPE', 'CONTENT_LENGTH', 'HTTP_CONTENT_TYPE', 'HTTP_CONTENT_LENGTH');",
		want: `["a/b","4","a/b","4"]`,
	},
	{
		name: "length of nothing", request: ask("POST /\nContent-Length: 0", ""), php: "server('CONTENT_LENGTH');",
		want: `["0"]`,
	},
	{
		name: "request time",
		php:  "show(time() - $_SERVER['REQUEST_TIME'] < 600, is_float($_SERVER['REQUEST_TIME_FLOAT']));",
		want: "[true,true]",
	},
	{name: "no arguments", request: ask("GET /?a+b", ""), php: "server('argv', 'argc');", want: "[null,null]"},
	{
		name: "names of the client", php: "show(array_keys(prefixed('REMOTE', $_SERVER)));",
		want: `"REMOTE_ADDR","REMOTE_PORT"`, differs: moreVariables,
		ours: `"REMOTE_ADDR","REMOTE_HOST","REMOTE_IDENT","REMOTE_PORT"`,
	},
	{name: "names of the server", php: "show(array_keys(prefixed('SERVER_', $_SERVER)));", want: `"SERVER_SOFTWARE"`},
	{
		name: "names of the script", php: "show(prefixed('SCRIPT_', $_SERVER), prefixed('PATH_', $_SERVER));",
		want: `"SCRIPT_NAME"`,
	},
	{
		name: "no TLS and no user", php: "server('SSL_PROTOCOL', 'SSL_CIPHER', 'AUTH_TYPE');",
		want: "[null,null,null]", differs: moreVariables, ours: `["","",""]`,
	},
	{
		name: "software",
		php:  "show(PHP_SAPI, strtok($_SERVER['SERVER_SOFTWARE'], '/'), $_SERVER['FCGI_ROLE'] ?? null);",
		want: `["fpm-fcgi","nginx","RESPONDER"]`, differs: ownName, ours: `["frankenphp",`,
	},
	{
		name: "environment", php: "show(getenv('SHOP_NAME'), $_SERVER['SHOP_NAME'], $_ENV);",
		want: `["größer","größer",[]]`,
	},
	{
		name: "filter_input of the server", request: ask("GET /?a", ""),
		php:  "show(filter_input(INPUT_SERVER, 'REQUEST_URI'), filter_has_var(INPUT_SERVER, 'HTTP_HOST'));",
		want: `["/?a",true]`,
	},
	{
		name: "filter_input_array of the server", request: ask("GET /\nY-A: 1", ""),
		php: "show(prefixed('HTTP_Y', filter_input_array(INPUT_SERVER) ?? []));", want: `{"HTTP_Y_A":"1"}`,
	},
	{
		name: "filter_input of the environment",
		php:  "show(filter_input(INPUT_SERVER, 'SHOP_NAME'), filter_input(INPUT_ENV, 'SHOP_NAME'));",
		want: "[null,null]",
	},
	{
		name: "filter_input of query and cookie", request: ask("GET /?a=1\nCookie: b=2", ""),
		php:  "show(filter_input(INPUT_GET, 'a', FILTER_VALIDATE_INT), filter_input(INPUT_COOKIE, 'b'));",
		want: `[1,"2"]`,
	},
	{
		name: "filter_input of a form", request: postForm("a=1"),
		php: "show(filter_input(INPUT_POST, 'a'), filter_input(INPUT_GET, 'a'));", want: `["1",null]`,
	},
	{
		name: "getenv of the request", request: ask("GET /?a\nX-A: 1", ""),
		php:  "show(getenv('REMOTE_ADDR'), getenv('QUERY_STRING'), getenv('HTTP_X_A'), getenv('HTTP_X_B'));",
		want: `["127.0.0.1","a","1",false]`,
	},
	{
		name: "getenv of all", request: ask("GET /\nY-A: 1", ""),
		php: "show(prefixed('HTTP_Y', getenv()), getenv()['SHOP_NAME']);", want: `[{"HTTP_Y_A":"1"},"größer"]`,
	},
	{
		name: "getenv of the process alone", php: "show(getenv('REQUEST_METHOD', true), getenv('SHOP_NAME', true));",
		want: `[false,"größer"]`,
	},
	{
		name: "the request wins over putenv",
		php:  "putenv('REQUEST_METHOD=x'); show(getenv('REQUEST_METHOD')); putenv('REQUEST_METHOD');", want: `["GET"]`,
	},
	{
		name: "a child sees no request", request: ask("GET /\nX-A: 1", ""),
		php: "show(shell_exec('echo $HTTP_X_A,$SHOP_NAME'));", want: `[",größer\n"]`,
	},
	{name: "working directory", php: "show(getcwd());", want: `["APP/public"]`, differs: scriptStays, ours: `["APP"]`},
}

// headerCases are the fields of a request: RFC 9110, 5 and 11, and RFC 3875, 4.1.18.
var headerCases = []pageCase{
	{
		name: "getallheaders", request: ask("POST /\nContent-Type: a/b\nAccept: */*", "body"),
		php: "show(sorted(getallheaders()));", want: `"Content-Length":"4"`,
	},
	{name: "getallheaders without a body", php: "show(sorted(getallheaders()));", want: `"Host":"shop.example"`},
	{name: "apache_request_headers", php: "show(sorted(apache_request_headers()));", want: `"Host":"shop.example"`},
	{
		name:    "order of headers",
		request: ask("GET /\nY-"+strings.Join(strings.Split("QWERTYUIOPASDFGHJKLZ", ""), ": 1\nY-")+": 1", ""),
		php: "$names = implode(preg_filter('/^Y-/', '', array_keys(getallheaders()))); " +
			"show(in_array('QWERTYUIOPASDFGHJKLZ', [$names, strrev($names)]));",
		want: "[true]", differs: headerOrder, ours: "[false]",
	},
	{
		name: "letter case of a name", request: ask("GET /\ny-lOWER-2b: A", ""), php: showHeaders,
		want: `{"Y-Lower-2b":"A"}`,
	},
	{
		name: "underscore in a name", request: ask("GET /\nY-User: a\nY_User: b", ""), php: showHeaders,
		want: `{"HTTP_Y_USER":"a"}`,
	},
	{
		name: "dot in a name", request: ask("GET /\nY-User: a\nY.User: b", ""), php: showHeaders,
		want: `{"HTTP_Y_USER":"a"}`,
	},
	{
		name: "other signs in names", request: ask("GET /\nY~A: 1\nY!B: 2\nY*C: 3\nY+D: 4", ""), php: showHeaders,
		want: "[[],[]]",
	},
	{name: "space in a name", request: ask("GET /\nY A: 1", ""), php: showHeaders, want: "400 by server"},
	{name: "empty value", request: ask("GET /\nY-A:", ""), php: showHeaders, want: `{"HTTP_Y_A":""}`},
	{name: "spaces around a value", request: ask("GET /\nY-A:   a  b  ", ""), php: showHeaders, want: `"a  b"`},
	{name: "UTF-8 in a value", request: ask("GET /\nY-A: größer", ""), php: showHeaders, want: `"größer"`},
	{
		name: "long value", request: ask("GET /\nX-A: "+strings.Repeat("a", 7000), ""),
		php: "show(strlen($_SERVER['HTTP_X_A']));", want: "[7000]",
	},
	{
		name: "very long value", request: ask("GET /\nX-A: "+strings.Repeat("a", 9000), ""),
		php: "show(strlen($_SERVER['HTTP_X_A']));", want: "400 by server", differs: oddRequests, ours: "[9000]",
	},
	{
		name: "repeated header", request: ask("GET /\nX-A: 1\nX-A: 2", ""), php: "server('HTTP_X_A');",
		want: `["1, 2"]`, old: `["2"]`,
	},
	{
		name: "repeated cookie header", request: ask("GET /\nCookie: a=1\nCookie: b=2", ""), php: "show($_COOKIE);",
		want: `{"a":"1","b":"2"}`, old: `{"b":"2"}`,
	},
	{
		name: "Proxy header", request: ask("GET /\nProxy: a", ""),
		php: "show(($_SERVER['HTTP_PROXY'] ?? '') === 'a', getenv('HTTP_PROXY') === 'a');", want: "[false,false]",
	},
	{
		name: "Proxy in getallheaders", request: ask("GET /\nProxy: a", ""),
		php: "show(getallheaders()['Proxy'] ?? null);", want: `["a"]`, differs: fewerHeaders, ours: "[null]",
	},
	{
		name:    "forwarded by a stranger",
		request: ask("GET /\nX-Forwarded-For: 192.0.2.1\nX-Forwarded-Proto: https", ""),
		php:     "server('REMOTE_ADDR', 'HTTPS', 'HTTP_X_FORWARDED_FOR');", want: `["127.0.0.1",null,"192.0.2.1"]`,
	},
	{name: "HTTP 1.1 without a host", request: "GET / HTTP/1.1\r\nConnection: close\r\n\r\n", want: "400 by server"},
	{name: "host with a slash", request: "GET / HTTP/1.0\r\nHost: a/b\r\n\r\n", want: "400 by server"},
	{
		name: "two authorizations", request: ask("GET /\nAuthorization: a\nAuthorization: b", ""),
		php: "server('HTTP_AUTHORIZATION');", want: "400 by server",
	},
	{
		name: "length and chunks", request: ask("POST /\nTransfer-Encoding: chunked", "0\r\n\r\n"),
		want: "400 by server", differs: oddRequests, ours: "200 by PHP",
	},
	{
		name: "Pragma", request: ask("GET /\nPragma: no-cache", ""),
		php: "server('HTTP_PRAGMA', 'HTTP_CACHE_CONTROL');", want: `["no-cache",null]`, differs: pragma,
		ours: `["no-cache","no-cache"]`,
	},
	{name: "two hosts", request: ask("GET /\nHost: other.example", ""), want: "400 by server"},
	{name: "two lengths", request: ask("POST /\nContent-Length: 2", "a"), want: "400 by server"},
	{name: "length that is no number", request: ask("POST /\nContent-Length: x", ""), want: "400 by server"},
	{name: "unknown transfer coding", request: ask("POST /\nTransfer-Encoding: odd", ""), want: "501 by server"},
	{name: "lines without CR", request: "GET / HTTP/1.0\nY-A: 1\n\n", php: showHeaders, want: `{"HTTP_Y_A":"1"}`},
	{
		name: "basic authentication", request: ask("GET /\nAuthorization: Basic YWRhOmE6Yg==", ""), php: showUser,
		want: `["ada","a:b",`,
	},
	{
		name: "basic in lower case", request: ask("GET /\nAuthorization: basic YWRhOmE6Yg==", ""), php: showUser,
		want: `["ada","a:b",`,
	},
	{
		name: "basic without a password", request: ask("GET /\nAuthorization: Basic YWRhOg==", ""), php: showUser,
		want: `["ada",`,
	},
	{
		name: "basic without a colon", request: ask("GET /\nAuthorization: Basic YWRh", ""), php: showUser,
		want: "[null,null,",
	},
	{
		name: "remote user", request: ask("GET /\nAuthorization: Basic YWRhOmE6Yg==", ""),
		php: "server('REMOTE_USER');", want: `["ada"]`,
	},
	{
		name: "digest authentication", request: ask("GET /\nAuthorization: Digest username=ada", ""), php: showUser,
		want: `[null,null,"username=ada"`,
	},
	{
		name: "bearer token", request: ask("GET /\nAuthorization: Bearer a.b", ""), php: showUser,
		want: `null,"Bearer a.b"]`,
	},
	{
		name: "cookies", request: ask("GET /\nCookie: a=1; b=x%20y+z;c", ""), php: "show($_COOKIE);",
		want: `{"a":"1","b":"x y+z","c":""}`,
	},
	{name: "cookie twice", request: ask("GET /\nCookie: a=1; a=2", ""), php: "show($_COOKIE);", want: `{"a":"1"}`},
	{
		name: "odd cookies", request: ask("GET /\nCookie: a.b=1; c[d]=2; e=\"f g\"; h=ü", ""), php: "show($_COOKIE);",
		want: `"a_b":"1","c":{"d":"2"}`,
	},
}

// pathCases say which script a path names, and what the script learns of it.
var pathCases = []pageCase{
	{name: "root", php: showPath, want: `["/index.php","",`},
	{name: "path of the application", request: ask("GET /a/b?c=d", ""), php: showPath, want: `"/a/b?c=d"`},
	{name: "index by name", request: ask("GET /index.php", ""), php: showPath, want: `["/index.php","",`},
	{name: "path info", request: ask("GET /index.php/a/b?c", ""), php: showPath, want: `["/index.php","/a/b",`},
	{name: "path info of one slash", request: ask("GET /index.php/", ""), php: showPath, want: `["/index.php","/",`},
	{name: "encoded path info", request: ask("GET /index.php/a%20b/%C3%BC+c", ""), php: showPath, want: `"/a b/ü+c"`},
	{
		name: "encoded slash in path info", request: ask("GET /index.php/a%2Fb", ""), php: showPath,
		want: `["/index.php","/a/b",`,
	},
	{name: "percent sign in path info", request: ask("GET /index.php/a%2520b", ""), php: showPath, want: `"/a%20b"`},
	{
		name: "two slashes in path info", request: ask("GET /index.php/a//b", ""), php: showPath,
		want: `["/index.php","/a/b",`,
	},
	{name: "dots in path info", request: ask("GET /index.php/a/../b", ""), php: showPath, want: `["/index.php","/b",`},
	{
		name: "script in path info", request: ask("GET /index.php/a.php/b", ""), php: showPath,
		want: `["/index.php","/a.php/b",`,
	},
	{
		name: "translated path", request: ask("GET /index.php/a", ""), php: "server('PATH_TRANSLATED');",
		want: "[null]", differs: moreVariables, ours: `["APP/public/a"]`,
	},
	{name: "encoded script", request: ask("GET /%69ndex.php/a", ""), php: showPath, want: `["/index.php","/a",`},
	{name: "two slashes first", request: ask("GET //a//b", ""), php: showPath, want: `"//a//b"`},
	{name: "encoded path", request: ask("GET /a%2fb%20%c3%bc", ""), php: showPath, want: `"/a%2fb%20%c3%bc"`},
	{name: "signs in a path", request: ask(`GET /ü|{a};b="c"`, ""), php: "server('REQUEST_URI');", want: "/ü|{a};b="},
	{
		name: "empty query", request: ask("GET /a?", ""), php: "server('REQUEST_URI', 'QUERY_STRING');",
		want: `["/a?",""]`,
	},
	{
		name: "absolute target", request: ask("GET http://shop.example/a?b", ""),
		php: "server('REQUEST_URI', 'QUERY_STRING');", want: `["/a?b","b"]`,
	},
	{name: "path above the root", request: ask("GET /../a", ""), php: showPath, want: "400 by server"},
	{
		name: "encoded path above the root", request: ask("GET /a/%2e%2e/%2e%2e/b", ""), php: showPath,
		want: "400 by server",
	},
	{name: "NUL in a path", request: ask("GET /a%00b", ""), php: showPath, want: "400 by server"},
	{name: "bad escape in a path", request: ask("GET /a%zz", ""), php: showPath, want: "400 by server"},
	{
		name: "another script", request: ask("GET /tool.php", ""), php: showPath, want: `["/tool.php","",`,
		differs: oneScript, ours: `["/index.php",`,
	},
	{
		name: "another script with path info", request: ask("GET /tool.php/a", ""), php: showPath,
		want: `["/tool.php","/a",`, differs: oneScript, ours: `["/index.php",`,
	},
	{
		name: "script of a directory", request: ask("GET /admin/?a", ""), php: showPath,
		want: `["/admin/index.php","",`, differs: oneScript, ours: `["/index.php",`,
	},
	{
		name: "directory without its slash", request: ask("GET /admin?a=1", ""), php: showPath,
		want: "301 by server\nLocation: /admin/?a=1", differs: oneScript, ours: `["/index.php",`,
	},
	{
		name: "missing script", request: ask("GET /none.php", ""), php: showPath, want: "404 by server",
		differs: indexAnswers, ours: `["/index.php",`,
	},
	{
		name: "file as a script", request: ask("GET /file.txt/a.php", ""), php: showPath, want: "404 by server",
		differs: indexAnswers, ours: `["/index.php",`,
	},
	{name: "PUT", request: ask("PUT /a", ""), php: "server('REQUEST_METHOD');", want: `["PUT"]`},
	{name: "DELETE", request: ask("DELETE /a", ""), php: "server('REQUEST_METHOD');", want: `["DELETE"]`},
	{name: "OPTIONS", request: ask("OPTIONS /a", ""), php: "server('REQUEST_METHOD');", want: `["OPTIONS"]`},
	{name: "PROPFIND", request: ask("PROPFIND /a", ""), php: "server('REQUEST_METHOD');", want: `["PROPFIND"]`},
	{
		name: "fragment in the target", request: ask("GET /a?b#c", ""), php: "server('REQUEST_URI', 'QUERY_STRING');",
		want: `"b"]`,
	},
	{
		name: "OPTIONS of the server", request: ask("OPTIONS *", ""), php: showPath, want: "400 by server",
		differs: oddRequests, ours: "200 by server",
	},
	{
		name: "method in lower case", request: ask("get /a", ""), php: "server('REQUEST_METHOD');",
		want: "400 by server",
	},
	{name: "TRACE", request: ask("TRACE /a", ""), php: "server('REQUEST_METHOD');", want: "405 by server"},
}
