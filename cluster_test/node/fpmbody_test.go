//go:build php && pages

package node_test

import (
	"fmt"
	"strings"
)

// Code that many cases run.
const (
	showBody    = "show($_POST, file_get_contents('php://input'));"
	showUploads = "show($_POST, uploads());"
)

func postForm(body string) string {
	return ask("POST /\nContent-Type: application/x-www-form-urlencoded", body)
}

// postParts is a multipart form of fieldPart and filePart.
func postParts(parts ...string) string {
	return ask("POST /\nContent-Type: multipart/form-data; boundary=b", strings.Join(parts, "")+"--b--\r\n")
}

func fieldPart(name, value string) string {
	return fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=%q\r\n\r\n%s\r\n", name, value)
}

func filePart(name, file, content string) string {
	return fmt.Sprintf("--b\r\nContent-Disposition: form-data; name=%q; filename=%q\r\n"+
		"Content-Type: text/plain\r\n\r\n%s\r\n", name, file, content)
}

// inputCases are queries, forms and other bodies, and their limits.
var inputCases = []pageCase{
	{
		name: "query", request: ask("GET /?a=1&b[]=2&b[]=3&c.d=e+f%26", ""), php: "show($_GET);",
		want: `{"a":"1","b":["2","3"],"c_d":"e f&"}`,
	},
	{
		name: "odd query", request: ask("GET /?a=%zz&b;c=1&&d&e=?", ""), php: "show($_GET);",
		want: `"a":"%zz","b;c":"1"`,
	},
	{
		name: "query that is not UTF-8", request: ask("GET /?a=%FF%00", ""), php: "show(bin2hex($_GET['a']));",
		want: `["ff00"]`,
	},
	{
		name: "too many parameters", request: ask("GET /?"+strings.Repeat("a[]=1&", 30), ""),
		php: "show(count($_GET['a']));", want: "[20]",
	},
	{
		name: "too deep a parameter", request: ask("GET /?a[1][2][3][4][5]=1&b=2", ""), php: "show($_GET);",
		want: `[{"b":"2"}]`,
	},
	{
		name: "form", request: postForm("a=1&b%5B%5D=x+y"), php: showBody,
		want: `[{"a":"1","b":["x y"]},"a=1&b%5B%5D=x+y"]`,
	},
	{
		name:    "form with a charset",
		request: ask("POST /\nContent-Type: Application/X-WWW-Form-Urlencoded; charset=UTF-8", "a=1"), php: showBody,
		want: `[{"a":"1"},`,
	},
	{
		name:    "form before query",
		request: ask("POST /?a=1&b=1\nCookie: c=3\nContent-Type: application/x-www-form-urlencoded", "a=2"),
		php:     "show($_REQUEST);", want: `[{"a":"2","b":"1"}]`,
	},
	{
		name: "form by PUT", request: ask("PUT /a\nContent-Type: application/x-www-form-urlencoded", "a=1"),
		php: showBody, want: `[[],"a=1"]`,
	},
	{name: "body without a type", request: ask("POST /", "a=1"), php: showBody, want: `[[],"a=1"]`},
	{name: "body of a GET", request: ask("GET /", "a=1"), php: showBody, want: `[[],"a=1"]`},
	{name: "JSON", request: ask("POST /\nContent-Type: application/json", "[1]"), php: showBody, want: `[[],"[1]"]`},
	{
		name: "body read twice", request: ask("POST /", "ab"),
		php: "echo file_get_contents('php://input'), file_get_contents('php://input');", want: "abab",
	},
	{name: "body not read", request: ask("PUT /a", longText), php: "echo 'unread';", want: "unread"},
	{
		name: "long body", request: ask("PUT /a", strings.Repeat(longText, 20)),
		php: "$body = file_get_contents('php://input'); show(strlen($body), md5($body));", want: "[1320000,",
	},
	{
		name:    "chunked body",
		request: ask("POST /\nTransfer-Encoding: chunked", "") + "2\r\nab\r\n1;x=y\r\nc\r\n0\r\n\r\n", php: showBody,
		want: `[[],"abc"]`,
	},
	{
		name:    "length of a chunked body",
		request: ask("POST /\nTransfer-Encoding: chunked", "") + "2\r\nab\r\n1;x=y\r\nc\r\n0\r\n\r\n",
		php:     "server('CONTENT_LENGTH');", want: `["3"]`,
	},
	{
		name:    "coding of a chunked body",
		request: ask("POST /\nTransfer-Encoding: chunked", "") + "2\r\nab\r\n1;x=y\r\nc\r\n0\r\n\r\n",
		php:     "server('HTTP_TRANSFER_ENCODING');", want: `["chunked"]`, differs: fewerHeaders, ours: "[null]",
	},
	{
		name: "bad chunk", request: ask("POST /\nTransfer-Encoding: chunked", "") + "x\r\n", php: showBody,
		want: "400 by server",
	},
	{name: "Expect", request: ask("POST /\nExpect: 100-continue", "a"), php: showBody, want: `[[],"a"]`},
	{
		name: "too many fields", request: postForm(strings.Repeat("a[]=1&", 30)), php: "show(count($_POST['a']));",
		want: "[21]",
	},
	{
		name: "warning of too many fields", request: postForm(strings.Repeat("a[]=1&", 30)),
		php: "show(str_contains(error_get_last()['message'] ?? '', 'Input variables exceeded 20'));", want: "[true]",
	},
	{
		name: "too many fields for a strict handler", request: postForm(strings.Repeat("a[]=1&", 30)),
		before: "set_error_handler(fn ($level, $text) => throw new ErrorException($text));",
		php:    "restore_error_handler(); echo 'handled';", want: "handled",
	},
	{
		name: "too large a form", request: postForm("a=" + strings.Repeat("a", 300_000)),
		php: "show(count($_POST), ini_get('post_max_size'));", want: `[0,"256K"]`,
	},
}

// uploadCases are multipart forms, and their limits.
var uploadCases = []pageCase{
	{
		name: "multipart fields", request: postParts(fieldPart("a[]", "1"), fieldPart("a[]", "ü")), php: showBody,
		want: `[{"a":["1","ü"]},""]`,
	},
	{
		name: "upload", request: postParts(fieldPart("a", "1"), filePart("f", "ü.txt", "x\x00\r\n")), php: showUploads,
		want: `"tmp_name":"x\u0000\r\n","error":0`,
	},
	{
		name: "list of uploads", request: postParts(filePart("f[]", "a", "1"), filePart("f[]", "b", "2")),
		php: showUploads, want: `"tmp_name":["1","2"]`,
	},
	{
		name: "upload with a directory", request: postParts(filePart("f", "a/b.txt", "1")), php: showUploads,
		want: `"name":"b.txt","full_path":"a/b.txt"`,
	},
	{name: "no file chosen", request: postParts(filePart("f", "", "")), php: showUploads, want: `"error":4`},
	{name: "empty upload", request: postParts(filePart("f", "a", "")), php: showUploads, want: `"error":0,"size":0`},
	{
		name: "too large an upload", request: postParts(filePart("f", "a", longText), fieldPart("a", "1")),
		php: showUploads, want: `"error":1`,
	},
	{
		name: "MAX_FILE_SIZE", request: postParts(fieldPart("MAX_FILE_SIZE", "1"), filePart("f", "a", "123")),
		php: showUploads, want: `"error":2`,
	},
	{
		name: "too many uploads", request: postParts(strings.Repeat(filePart("f[]", "a", "1"), 4)), php: showUploads,
		want: `"error":[0,0,0]`,
	},
	{
		name: "too many parts", request: postParts(strings.Repeat(fieldPart("a[]", "1"), 30)),
		php: "show(count($_POST['a']));", want: "[20]",
	},
	{
		name:    "upload cut off",
		request: ask("POST /\nContent-Type: multipart/form-data; boundary=b", filePart("f", "a", "1")),
		php:     showUploads, want: `"error":3`,
	},
	{
		name: "no boundary", request: ask("POST /\nContent-Type: multipart/form-data", "a"), php: showUploads,
		want: "[[],[]]",
	},
	{
		name: "move_uploaded_file", request: postParts(filePart("f", "a", "1")),
		php:  "$to = __DIR__ . '/moved'; show(move_uploaded_file($_FILES['f']['tmp_name'], $to), unlink($to));",
		want: "[true,true]",
	},
}
