//go:build php && pages

package node_test

// printLong prints longText.
const printLong = `echo str_repeat("a line of a long text\n", 3000);`

// fileCases are static files, directories and X-Accel-Redirect.
var fileCases = []pageCase{
	{name: "file", request: ask("GET /file.txt?a", ""), want: "\n\n0123456789"},
	{name: "empty file", request: ask("GET /empty.txt", ""), want: "200 by server"},
	{name: "HEAD of a file", request: ask("HEAD /file.txt", ""), want: "200 by server"},
	{name: "POST to a file", request: ask("POST /file.txt", "a"), want: "405 by server"},
	{name: "style sheet", request: ask("GET /style.css", ""), want: "text/css"},
	{name: "JSON file", request: ask("GET /data.json", ""), want: "application/json"},
	{name: "encoded name", request: ask("GET /gr%C3%B6%C3%9Fer%20als.txt", ""), want: "an odd name"},
	{name: "plus in a name", request: ask("GET /a+b.txt", ""), want: "a plus"},
	{name: "dots on the way to a file", request: ask("GET /bare/..//./file.txt", ""), want: "0123456789"},
	{name: "file with a slash", request: ask("GET /file.txt/", ""), want: "200 by PHP"},
	{name: "missing file", request: ask("GET /none.txt", ""), want: "200 by PHP"},
	{
		name: "not modified", request: ask("GET /file.txt\nIf-Modified-Since: Thu, 02 Jan 2020 03:04:05 GMT", ""),
		want: "304 by server",
	},
	{
		name: "modified", request: ask("GET /file.txt\nIf-Modified-Since: Wed, 01 Jan 2020 00:00:00 GMT", ""),
		want: "200 by server",
	},
	{name: "another ETag", request: ask("GET /file.txt\nIf-None-Match: \"a\"", ""), want: "200 by server"},
	{name: "failed condition", request: ask("GET /file.txt\nIf-Match: \"a\"", ""), want: "412 by server"},
	{name: "range", request: ask("GET /file.txt\nRange: bytes=2-4", ""), want: "bytes 2-4/10"},
	{name: "range from the end", request: ask("GET /file.txt\nRange: bytes=-2", ""), want: "bytes 8-9/10"},
	{name: "range beyond the end", request: ask("GET /file.txt\nRange: bytes=20-", ""), want: "416 by server"},
	{
		name: "range of another version", request: ask("GET /file.txt\nRange: bytes=2-4\nIf-Range: \"a\"", ""),
		want: "200 by server",
	},
	{
		name: "headers of 304", request: ask("GET /file.txt\nIf-None-Match: *", ""), want: "Last-Modified",
		differs: ownWords, ours: "304 Not Modified",
	},
	{
		name: "headers of 206", request: ask("GET /file.txt\nRange: bytes=2-4", ""), want: "by server\nContent-Range",
		differs: ownWords, ours: "Accept-Ranges: bytes",
	},
	{
		name: "own headers", request: ask("GET /file.txt", ""), want: "Server: nginx", differs: ownWords,
		ours: "200 OK by server",
	},
	{
		name: "own error page", request: ask("POST /file.txt", "a"), want: "<html>", differs: ownWords,
		ours: "405 this is a file",
	},
	{name: "index.html", request: ask("GET /manual/", ""), want: "<p>the manual"},
	{name: "index.html by name", request: ask("GET /manual/index.html", ""), want: "<p>the manual"},
	{
		name: "index.html without the slash", request: ask("GET /manual?a", ""),
		want: "301 by server\nLocation: /manual/?a",
	},
	{
		name: "POST to an index.html", request: ask("POST /manual/", "a"), want: "405 by server",
		differs: indexAnswers, ours: "200 by PHP",
	},
	{name: "index.php before index.html", request: ask("GET /both/", ""), want: "200 by PHP"},
	{name: "well-known file", request: ask("GET /.well-known/own.txt", ""), want: "well known"},
	{
		name: "directory without an index", request: ask("GET /bare/", ""), want: "403 by server",
		differs: indexAnswers, ours: "200 by PHP",
	},
	{
		name: "hidden file", request: ask("GET /.env", ""), want: "403 by server", differs: indexAnswers,
		ours: "200 by PHP",
	},
	{
		name: "copy of a script", request: ask("GET /index.php.bak", ""), want: "a copy", differs: indexAnswers,
		ours: "200 by PHP",
	},
	{
		name: "X-Accel-Redirect", php: "header('X-Accel-Redirect: /protected/report.txt'); echo 'dropped';",
		want: "\n\na private report",
	},
	{
		name: "redirect with a type",
		php:  "header('X-Accel-Redirect: /protected/report.txt'); header('Content-Type: a/b');",
		want: "Content-Type: a/b",
	},
	{
		name: "redirect with a name",
		php:  "header('X-Accel-Redirect: /protected/report.txt'); header('Content-Disposition: attachment');",
		want: "Content-Disposition: attachment",
	},
	{
		name: "redirect with a cookie", php: "header('X-Accel-Redirect: /protected/report.txt'); setcookie('a', '1');",
		want: "Set-Cookie: a=1",
	},
	{
		name: "redirect with caching",
		php:  "header('X-Accel-Redirect: /protected/report.txt'); header('Cache-Control: private');",
		want: "Cache-Control: private",
	},
	{
		name: "redirect with another header",
		php:  "header('X-Accel-Redirect: /protected/report.txt'); header('X-A: 1');", want: "a private report",
	},
	{
		name: "redirect to an encoded name", php: "header('X-Accel-Redirect: /protected/two%20words.txt?a');",
		want: "two private words",
	},
	{
		name: "redirect with a range", request: ask("GET /\nRange: bytes=2-8", ""),
		php: "header('X-Accel-Redirect: /protected/report.txt');", want: "bytes 2-8/16",
	},
	{
		name: "redirect of a POST", request: ask("POST /", "a"),
		php: "header('X-Accel-Redirect: /protected/report.txt');", want: "a private report",
	},
	{
		name: "redirect of a HEAD", request: ask("HEAD /", ""),
		php: "header('X-Accel-Redirect: /protected/report.txt');", want: "Last-Modified: Thu, 02 Jan 2020",
	},
	{
		name: "redirect to a missing file", php: "header('X-Accel-Redirect: /protected/none.txt');",
		want: "404 by PHP", errorPage: true,
	},
	{
		name: "redirect out of its directory", php: "header('X-Accel-Redirect: /protected/../page.php');",
		want: "404 by PHP", errorPage: true,
	},
	{
		name: "redirect to another place", php: "header('X-Accel-Redirect: /file.txt');", want: "200 by PHP",
		differs: namedDirectories, ours: "404 by PHP",
	},
	{name: "private file by its path", request: ask("GET /private/report.txt", ""), want: "200 by PHP"},
}

// compressionCases are content codings: RFC 9110, 8.4 and 12.5.3.
var compressionCases = []pageCase{
	{
		name: "compressed page", request: ask("GET /\nAccept-Encoding: gzip", ""), php: printLong,
		want: "Content-Encoding: gzip",
	},
	{name: "compression not asked for", php: printLong, want: "200 by PHP\nContent-Type: "},
	{
		name: "compression refused", request: ask("GET /\nAccept-Encoding: gzip;q=0", ""), php: printLong,
		want: "200 by PHP\nContent-Type: ",
	},
	{
		name: "unknown coding", request: ask("GET /\nAccept-Encoding: odd", ""), php: printLong,
		want: "200 by PHP\nContent-Type: ",
	},
	{
		name: "compressed JSON", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "header('Content-Type: application/json'); " + printLong, want: "Content-Encoding: gzip",
	},
	{
		name: "compressed 404", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "http_response_code(404); " + printLong, want: "Content-Encoding: gzip",
	},
	{
		name: "compressed with a length", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "header('Content-Length: 66000'); " + printLong, want: "Content-Encoding: gzip",
	},
	{
		name: "compressed with an ETag", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: `header('ETag: "a"'); ` + printLong, want: `Etag: W/"a"`,
	},
	{
		name: "compressed across a flush", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: printLong + " flush(); " + printLong, want: "Content-Encoding: gzip",
	},
	{
		name: "compressed by the script", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "ob_start('ob_gzhandler'); " + printLong, want: "Content-Encoding: gzip",
	},
	{
		name: "image from a script", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "header('Content-Type: image/png'); " + printLong, want: "200 by PHP\nContent-Type: ",
	},
	{
		name: "event stream", request: ask("GET /\nAccept-Encoding: gzip", ""),
		php: "header('Content-Type: text/event-stream'); " + printLong, want: "200 by PHP\nContent-Type: ",
	},
	{
		name: "compressed file", request: ask("GET /long.txt\nAccept-Encoding: gzip", ""),
		want: "Content-Encoding: gzip",
	},
	{
		name: "image file", request: ask("GET /image.png\nAccept-Encoding: gzip", ""),
		want: "bytes\nContent-Type: image/png",
	},
	{
		name: "short file", request: ask("GET /file.txt\nAccept-Encoding: gzip", ""),
		want: "bytes\nContent-Type: text/plain",
	},
	{
		name: "range of a long file", request: ask("GET /long.txt\nAccept-Encoding: gzip\nRange: bytes=0-5", ""),
		want: "200 by server\nContent-Encoding: gzip", differs: ownCompression, ours: "bytes 0-5/66000",
	},
}
