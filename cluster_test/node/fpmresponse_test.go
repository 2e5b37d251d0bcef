//go:build php && pages

package node_test

// responseCases are what a script answers: RFC 3875, 6, and RFC 9110, 15.
var responseCases = []pageCase{
	{name: "no output", want: "200 by PHP\nContent-Type: text/html; charset=UTF-8\n"},
	{name: "binary output", php: `echo "a\0\r\nb";`, want: "a\u0000\r\nb"},
	{name: "long output", php: "echo str_repeat('0123456789', 200000), 'end';", want: "89end"},
	{name: "http_response_code", php: "http_response_code(404); echo 'mine';", want: "404 by PHP"},
	{name: "unknown code", php: "http_response_code(299);", want: "299 by PHP"},
	{name: "status line", php: "header('HTTP/1.1 451 No');", want: "451 by PHP"},
	{
		name: "reason phrase", php: "header('HTTP/1.1 404 Nothing');", want: "404 Nothing", differs: ownWords,
		ours: "404 Not Found",
	},
	{name: "Status", php: "header('Status: 401 Unauthorized'); echo 'no';", want: "401 by PHP"},
	{name: "Status without a reason", php: "header('Status: 403');", want: "403 by PHP"},
	{name: "Status in lower case", php: "header('status:404');", want: "404 by PHP"},
	{name: "Status and a code", php: "header('Status: 404'); http_response_code(500);", want: "404 by PHP"},
	{name: "Status and a status line", php: "header('HTTP/1.1 403 No'); header('Status: 404');", want: "403 by PHP"},
	{name: "Status twice", php: "header('Status: 404'); header('Status: 410', false);", want: "404 by PHP"},
	{name: "Status removed", php: "header('Status: 404'); header_remove('Status');", want: "200 by PHP"},
	{name: "Status that is no code", php: "header('Status: none');", want: "502 by PHP", errorPage: true},
	{name: "Status and Location", php: "header('Status: 301'); header('Location: /a');", want: "301 by PHP"},
	{name: "Status 200 and Location", php: "header('Status: 200'); header('Location: /a');", want: "200 by PHP"},
	{name: "Location", php: "header('Location: /a?b');", want: "302 by PHP"},
	{name: "absolute Location", php: "header('Location: https://other.example/', true, 308);", want: "308 by PHP"},
	{name: "Location after a POST", request: ask("POST /", "a"), php: "header('Location: /a');", want: "302 by PHP"},
	{name: "Location of 201", php: "http_response_code(201); header('Location: /a');", want: "201 by PHP"},
	{name: "WWW-Authenticate", php: "header('WWW-Authenticate: Basic realm=a');", want: "401 by PHP"},
	{name: "204", php: "http_response_code(204); echo 'dropped';", want: "204 by PHP"},
	{
		name: "304", php: `http_response_code(304); header('ETag: "a"'); echo 'dropped';`,
		want: "304 by PHP\nEtag: \"a\"",
	},
	{name: "HEAD", request: ask("HEAD /", ""), php: "header('X-A: 1'); echo 'dropped';", want: "X-A: 1"},
	{
		name: "condition left to the script", request: ask("GET /\nIf-None-Match: \"a\"", ""),
		php: `header('ETag: "a"'); echo 'whole';`, want: "200 by PHP",
	},
	{
		name: "range left to the script", request: ask("GET /\nRange: bytes=0-1", ""), php: "echo 'whole';",
		want: "200 by PHP",
	},
	{name: "repeated response header", php: "header('X-A: 2'); header('X-A: 1', false);", want: "X-A: 2\nX-A: 1"},
	{name: "replaced header", php: "header('X-A: 1'); header('x-a: 2');", want: "X-A: 2"},
	{name: "empty response header", php: "header('X-A:');", want: "X-A: \n"},
	{name: "odd response headers", php: "header('X_A.b:ü:  c');", want: "X_a.b: ü:  c"},
	{name: "line break in a header", php: `show(@header("X-A: 1\r\nX-B: 2"), headers_list());`, want: "[null,[]]"},
	{
		name: "setcookie", php: "setcookie('a', 'b c'); setcookie('d', '1', ['httponly' => true]);",
		want: "a=b%20c\nSet-Cookie: d=1; HttpOnly",
	},
	{name: "text type", php: "header('Content-Type: text/plain'); echo 'a';", want: "text/plain;charset=UTF-8"},
	{
		name: "no type",
		php:  "ini_set('default_mimetype', ''); header('Content-Type:'); echo '<p>'; ini_restore('default_mimetype');",
		want: "<p>",
	},
	{name: "own length", php: "header('Content-Length: 2'); echo 'ab';", want: "\n\nab"},
	{name: "caching headers", php: "header('Cache-Control: no-store'); header('Expires: 0');", want: "Expires: 0"},
	{
		name: "headers for nginx", php: "header('X-Accel-Buffering: no'); header('X-Accel-Expires: 0'); echo 'a';",
		want: "UTF-8\n\na", differs: passedOn, ours: "X-Accel-Buffering: no\nX-Accel-Expires: 0",
	},
	{
		name: "X-Sendfile", php: "header('X-Sendfile: /a');", want: "X-Sendfile: /a",
		differs: namedDirectories, ours: "500 by PHP",
	},
	{name: "header callback", php: "header_register_callback(fn () => header('X-A: 1')); echo 'a';", want: "X-A: 1"},
	{name: "header after output", php: "echo 'a'; header('X-A: 1');", want: "X-A: 1"},
	{
		name: "redirect after a stray newline", php: `echo "\n"; setcookie('a', '7'); header('Location: /a');`,
		want: "Location: /a\nSet-Cookie: a=7",
	},
	{
		name: "header after a full buffer", want: "a[true]",
		php: "echo str_repeat('a', 4096); @header('X-A: 1'); show(headers_sent());",
	},
	{
		name: "flush without ob_flush", want: "a[1,", // the rest depends on PHP's version
		php: "echo 'a'; flush(); @header('X-A: 1'); show(ob_get_length(), headers_sent());",
	},
	{name: "ob_clean", php: "echo 'dropped'; ob_clean(); show(ob_get_level());", want: "\n\n[1]"},
	{
		name: "ob_flush without a buffer", php: "ob_end_clean(); show(@ob_flush(), error_get_last()['type'] ?? 0);",
		want: "[false,8]", differs: needlessFlush, ours: "[true,0]",
	},
	{
		name: "HEAD with a header after output", request: ask("HEAD /", ""), php: "echo 'a'; header('X-A: 1');",
		want: "X-A: 1",
	},
	{name: "exception after output", php: "echo 'a'; throw new Exception('b');", want: "500 by PHP"},
	{name: "memory limit after output", php: "echo 'a'; str_repeat('a', 1 << 30);", want: "500 by PHP"},
	{
		name: "header after a flush", php: "echo 'a'; @ob_flush(); flush(); @header('X-A: 1'); show(headers_sent());",
		want: "a[true]",
	},
	{name: "open buffers", php: "ob_start(fn ($text) => strtoupper($text)); echo 'upper';", want: "UPPER"},
	{name: "exit", php: "http_response_code(201); exit('gone');", want: "gone"},
	{name: "warning", php: "echo $none, 'on';", want: "\n\non"},
	{name: "exception", php: "header('X-A: 1'); throw new Exception('a');", want: "500 by PHP"},
	{name: "syntax error", php: "a b", want: "500 by PHP"},
	{name: "memory limit", php: "str_repeat('a', 1 << 30);", want: "500 by PHP"},
	{
		name: "error after a flush", php: "echo 'a'; @ob_flush(); flush(); throw new Exception('b');",
		want: "200 by PHP",
	},
	{name: "error with a code", php: "http_response_code(404); throw new Exception('a');", want: "404 by PHP"},
	{
		name: "shutdown function", php: "register_shutdown_function(fn () => print 'last');", want: "\n\nlast",
		differs: scriptStays, ours: "200 by PHP",
	},
	{
		name: "shutdown function at exit", before: "exit;",
		php: "register_shutdown_function(fn () => print 'ending'); exit;", want: "ending",
	},
	{
		name: "fastcgi_finish_request", php: "header('X-A: 1'); echo 'a'; fastcgi_finish_request(); echo 'b';",
		want: "X-A: 1\n\na",
	},
	{name: "finish with open buffers", php: "ob_start(); echo 'held'; fastcgi_finish_request();", want: "held"},
	{
		name: "error after the finish", php: "echo 'done'; fastcgi_finish_request(); throw new Exception('a');",
		want: "done",
	},
	{name: "time limit of a page that waits", php: "set_time_limit(1); usleep(1100000); echo 'waited';", want: "waited"},
	{name: "largest time limit", php: "set_time_limit(PHP_INT_MAX); usleep(50000); echo 'waited';", want: "waited"},
	{
		name: "time limit of a page that computes", want: "500 by PHP",
		php: "register_shutdown_function(fn () => show(connection_status())); set_time_limit(1); for (;;);",
	},
	{name: "own length too short", php: "header('Content-Length: 1'); echo 'ab';", want: "200 by PHP"},
	{name: "own Transfer-Encoding", php: "header('Transfer-Encoding: chunked'); echo 'ab';", want: "\n\nab"},
	{
		name: "own Connection", php: "header('Connection: keep-alive'); header('Keep-Alive: timeout=5'); echo 'ab';",
		want: "\n\nab",
	},
	{name: "all headers removed", php: "header('X-A: 1'); header_remove(); echo 'ab';", want: "UTF-8\n\nab"},
	{name: "type removed", php: "header_remove('Content-Type'); echo '<p>';", want: "<p>"},
	{
		name: "another charset",
		php:  "ini_set('default_charset', 'ISO-8859-1'); echo 'a'; @ob_flush(); ini_restore('default_charset');",
		want: "charset=ISO-8859-1",
	},
	{name: "headers_list", php: "header('X-A: 1'); show(headers_list());", want: `[["X-A: 1"]]`},
	{name: "205", php: "http_response_code(205);", want: "205 by PHP"},
	{
		name: "session cookie", php: "session_save_path(__DIR__); session_id('b'); session_start();",
		want: "Set-Cookie: PHPSESSID=b",
	},
	{name: "finish twice", php: "echo 'a'; fastcgi_finish_request(); fastcgi_finish_request();", want: "\n\na"},
	{
		name: "flushes under a strict error handler", want: "\n\nabc",
		php: "set_error_handler(fn () => print 'notice'); echo 'a'; ob_flush(); flush(); echo 'b'; ob_end_flush(); " +
			"restore_error_handler(); echo 'c';",
	},
	{
		name: "output for HTTP 1.0", request: "GET / HTTP/1.0\r\n\r\n",
		php: "echo 'a'; @ob_flush(); flush(); echo 'b';", want: "\n\nab",
	},
	{
		name: "php://output", php: "file_put_contents('php://output', 'a'); file_put_contents('php://stdout', 'b');",
		want: "\n\na",
	},
	{name: "no standard streams", php: "show(defined('STDIN'), connection_status());", want: "[false,0]"},
	{
		name: ".user.ini", request: ask("GET /tuned/", ""), php: "show(ini_get('precision'));", want: `["5"]`,
		differs: oneScript, ours: `["14"]`,
	},
}

// stateCases read what an earlier request has changed. Where it may stay, they undo it.
var stateCases = []pageCase{
	{
		name: "putenv", before: "putenv('LEFT=1');", php: "show(getenv('LEFT')); putenv('LEFT');", want: "[false]",
		differs: scriptStays, ours: `["1"]`,
	},
	{
		name: "putenv for a child", before: "putenv('LEFT=1');", php: "show(exec('echo $LEFT')); putenv('LEFT');",
		want: `[""]`, differs: scriptStays, ours: `["1"]`,
	},
	{
		name: "variable removed", before: "putenv('SHOP_NAME');",
		php: "show(getenv('SHOP_NAME')); putenv('SHOP_NAME=größer');", want: `["größer"]`, differs: scriptStays,
		ours: "[false]",
	},
	{
		name: "putenv within a request",
		php:  "putenv('OWN=1'); show(getenv('OWN'), exec('echo $OWN')); putenv('OWN');", want: `["1","1"]`,
	},
	{
		name: "chdir", before: "chdir('/');", php: "show(getcwd() === '/'); chdir($_SERVER['DOCUMENT_ROOT']);",
		want: "[false]", differs: scriptStays, ours: "[true]",
	},
	{
		name: "umask", before: "umask(0123);", php: "show(umask(022) === 0123);", want: "[false]",
		differs: scriptStays, ours: "[true]",
	},
	{
		name: "locale", before: "setlocale(LC_ALL, 'C.UTF-8');",
		php: "show(setlocale(LC_TIME, 0)); setlocale(LC_ALL, 'C');", want: `["C"]`, differs: scriptStays,
		ours: `["C.UTF-8"]`,
	},
	{
		name: "ini_set", before: "ini_set('precision', 3);",
		php: "show(ini_get('precision')); ini_restore('precision');", want: `["14"]`, differs: scriptStays,
		ours: `["3"]`,
	},
	{
		name: "time zone", before: "date_default_timezone_set('Asia/Tokyo');",
		php: "show(date_default_timezone_get() === 'Asia/Tokyo');", want: "[false]", differs: scriptStays,
		ours: "[true]",
	},
	{
		name: "global variable", before: "$GLOBALS['left'] = 1;", php: "show($GLOBALS['left'] ?? null);",
		want: "[null]", differs: scriptStays, ours: "[1]",
	},
	{
		name:   "superglobals",
		before: "$_GET['a'] = $_POST['a'] = $_COOKIE['a'] = $_SERVER['LEFT'] = $_REQUEST['a'] = 1;",
		php:    "show($_GET, $_POST, $_COOKIE, $_REQUEST, $_SERVER['LEFT'] ?? null);", want: "[[],[],[],[],null]",
	},
	{
		name: "status and headers", before: "http_response_code(418); header('Status: 410'); header('X-A: 1');",
		php: "show(http_response_code(), headers_list());", want: "[200,[]]",
	},
	{name: "buffer that was ended", before: "ob_end_clean();", php: "show(ob_get_level());", want: "[1]"},
	{name: "output buffers", before: "ob_start(fn () => 'left');", php: "echo 'own';", want: "own"},
	{
		name: "memory_limit", before: "ini_set('memory_limit', '99M');",
		php: "show(ini_get('memory_limit')); ini_restore('memory_limit');", want: `["64M"]`, differs: scriptStays,
		ours: `["99M"]`,
	},
	{name: "last error", before: "echo $none;", php: "show(error_get_last());", want: "[null]"},
	{
		name: "set_time_limit", before: "set_time_limit(77);", php: "show(ini_get('max_execution_time'));",
		want: `["30"]`,
	},
	{name: "after a fatal error", before: "str_repeat('a', 1 << 30);", php: "echo 'well';", want: "well"},
	{
		name: "session", before: "session_save_path(__DIR__); session_id('a'); session_start(); $_SESSION['n'] = 1;",
		php: "show(session_status()); session_save_path(__DIR__);", want: "[1]",
	},
}
