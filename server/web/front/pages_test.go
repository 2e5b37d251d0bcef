package front

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/netip"
	"net/textproto"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pogod/internal/certificate/certtest"
	"pogod/internal/link"
)

var versions = map[string]bool{"http=1.1": false, "http=2": true}

// A request reaches a script as the client sent it, and its body whole, however long.
func TestRequest(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 2), nil)
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			client := newClient(t, two)
			for _, size := range []int{0, 1, bodyMemory, bodyMemory + 1, 5 << 20} {
				for _, known := range []bool{true, false} {
					sent := bytes.Repeat([]byte{'x'}, size)
					var from io.Reader = bytes.NewReader(sent)
					if !known {
						from = io.MultiReader(from) // of which the client does not know the length
					}
					req, err := http.NewRequest(http.MethodPost, r.url+"/echo?a=%20b&c", from)
					if err != nil {
						t.Fatal(err)
					}
					req.Host = "shop.example"
					req.Header["X-Two"] = []string{"1", "2"}
					res, err := client.Do(req)
					if err != nil {
						t.Fatal(err)
					}
					var got echoed
					err = json.NewDecoder(res.Body).Decode(&got)
					_ = res.Body.Close()
					if err != nil || res.StatusCode != 200 {
						t.Fatal(res.Status, err)
					}
					if got.Length != int64(size) || got.Hash != fmt.Sprintf("%x", sha256.Sum256(sent)) {
						t.Errorf("%d bytes of %d arrived", got.Length, size)
					}
					if got.Method != "POST" || got.Host != "shop.example" || got.URI != "/echo?a=%20b&c" ||
						got.Path != "/echo" || got.Query != "a=%20b&c" ||
						got.Script != "/index.php" || got.Proto != res.Proto ||
						got.TLS || len(got.Header["X-Two"]) != 2 {
						t.Errorf("%+v", got)
					}
					if want := fmt.Sprint(size); size > 0 && got.Header.Get("Content-Length") != want {
						t.Errorf("PHP is told of %q bytes, not of %s", got.Header.Get("Content-Length"), want)
					}
				}
			}
		})
	}
}

// What a script says in its head reaches the client, also what only other servers obey, if that is a proxy.
func TestAnswerHead(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) {
		w.TrustedProxies = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			hinted := 0
			trace := &httptrace.ClientTrace{Got1xxResponse: func(code int, h textproto.MIMEHeader) error {
				if code == http.StatusEarlyHints && h.Get("Link") == "</a.css>; rel=preload" {
					hinted++
				}
				return nil
			}}
			for _, status := range []int{200, 204, 304, 404, 500} {
				req, err := http.NewRequestWithContext(httptrace.WithClientTrace(t.Context(), trace),
					http.MethodGet, fmt.Sprintf("%s/hints?status=%d", r.url, status), nil)
				if err != nil {
					t.Fatal(err)
				}
				res, err := newClient(t, two).Do(req)
				if err != nil {
					t.Fatal(err)
				}
				_ = res.Body.Close()
				h := res.Header
				if res.StatusCode != status || h.Get("X-Accel-Redirect") != "/inside/file.txt" ||
					h.Get("X-Sendfile") != "/srv/file" || len(h["Set-Cookie"]) != 2 || h["Link"] != nil ||
					h["Keep-Alive"] != nil {
					t.Error(res.Status, h)
				}
			}
			if hinted != 5 {
				t.Errorf("%d early hints", hinted)
			}
		})
	}
}

// An answer that comes at once has its length, a longer one arrives whole.
func TestAnswerBody(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			client := newClient(t, two)
			for _, kb := range []int{0, 4, 16, 64, 2 << 10, 40 << 10} {
				for _, method := range []string{http.MethodGet, http.MethodHead} {
					req, _ := http.NewRequest(method, fmt.Sprintf("%s/big?kb=%d", r.url, kb), nil)
					res, err := client.Do(req)
					if err != nil {
						t.Fatal(err)
					}
					n, err := io.Copy(io.Discard, res.Body)
					_ = res.Body.Close()
					if method == http.MethodHead {
						if n != 0 || err != nil {
							t.Errorf("HEAD: %d bytes, %v", n, err)
						}
						continue
					}
					if n != int64(kb)<<10 || err != nil {
						t.Errorf("%d KiB: %d bytes, %v", kb, n, err)
					}
					if kb <= 16 && res.ContentLength != n {
						t.Errorf("%d KiB: its length is said to be %d", kb, res.ContentLength)
					}
				}
			}
		})
	}
}

// Each flush reaches the client at once, and the script learns that the client has gone.
func TestEvents(t *testing.T) {
	t.Parallel()
	r := startFront(t, startFleet(t, 1), nil)
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			marked := filepath.Join(t.TempDir(), "mark")
			ctx, leave := context.WithCancel(t.Context())
			req, _ := http.NewRequestWithContext(ctx, http.MethodGet, r.url+"/events?ms=50&mark="+marked, nil)
			res, err := newClient(t, two).Do(req)
			if err != nil {
				t.Fatal(err)
			}
			lines := bufio.NewScanner(res.Body)
			for i := range 5 {
				if !lines.Scan() || lines.Text() != fmt.Sprintf("data: %d", i) || !lines.Scan() {
					t.Fatalf("%q, %v", lines.Text(), lines.Err())
				}
			}
			leave()
			_ = res.Body.Close()
			waitFor(t, "the script does not learn that its client has gone", func() bool { return marks(marked) == 1 })
			if _, body := get(t, newClient(t, two), r.url+"/hello"); body != "hello" { // the only process is free again
				t.Errorf("%q", body)
			}
		})
	}
}

// A script goes on after its answer, and its process is free when it has ended. One that goes
// on for too long has its process end.
func TestFinish(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 1)
	r := startFront(t, f, nil)
	client := newClient(t, false)
	marked := filepath.Join(t.TempDir(), "mark")
	gate := filepath.Join(t.TempDir(), "gate")
	if _, body := get(t, client, r.url+"/finish?gate="+gate+"&mark="+marked); body != "done" {
		t.Errorf("%q", body)
	}

	next := make(chan string, 1)
	go func() { // ended by its answer
		_, body := get(t, client, r.url+"/hello")
		next <- body
	}()
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Requests == 1 && f.Waiting == 1 })
	mark(gate, "go on")
	if body := <-next; body != "hello" || marks(marked) != 1 {
		t.Errorf("%q, %d marks: it did not wait for the script's end", body, marks(marked))
	}
	old := f.now()[0]
	if _, body := get(t, client, r.url+"/endless"); body != "done" {
		t.Errorf("%q", body)
	}
	waitFor(t, "a script goes on for ever", func() bool { return len(f.now()) == 0 })
	if code := old.ProcessState.ExitCode(); code != 9 {
		t.Errorf("exit code %d", code)
	}
}

// When no process can answer, those that wait are told so, and the next ones at once.
func TestDown(t *testing.T) {
	t.Parallel()
	f := startFleet(t, 0)
	r := startFront(t, f, nil)
	client := newClient(t, false)
	answers := make(chan int, 1)
	go func() { // ended by Down
		status, _ := get(t, client, r.url+"/hello")
		answers <- status
	}()
	r.awaitFigures(t, func(f link.PageFigures) bool { return f.Waiting == 1 })
	if err := r.control.Send(link.Request(nil, link.Down).String("syntax error")); err != nil {
		t.Fatal(err)
	}
	if status := <-answers; status != 503 {
		t.Error(status)
	}
	res, err := client.Get(r.url + "/hello")
	if err != nil {
		t.Fatal(err)
	}
	_ = res.Body.Close()
	if res.StatusCode != 503 || res.Header.Get("Retry-After") != "1" {
		t.Error(res.Status, res.Header)
	}
	f.start()
	waitFor(t, "a process that starts is not used", func() bool {
		_, body := get(t, client, r.url+"/hello")
		return body == "hello"
	})
}

func (r *running) awaitFigures(t testing.TB, want func(link.PageFigures) bool) {
	t.Helper()
	var last link.PageFigures
	for over := time.After(within); ; {
		select {
		case last = <-r.node.figures:
			if want(last) {
				return
			}
		case <-over:
			t.Fatalf("the pages are said to do %+v", last)
		}
	}
}

func marks(file string) int {
	b, _ := os.ReadFile(file)
	return bytes.Count(b, []byte("\n"))
}

func waitFor(t testing.TB, what string, done func() bool) {
	t.Helper()
	for begin := time.Now(); !done(); time.Sleep(10 * time.Millisecond) {
		if time.Since(begin) > within {
			t.Fatal(what)
		}
	}
}

// Files go by the same way, to clients of both versions, over TLS too; the client's address is
// the one that a trusted proxy names, with a port or brackets or not.
func TestFilesTLSAndProxies(t *testing.T) {
	t.Parallel()
	root := t.TempDir()
	content := bytes.Repeat([]byte("0123456789"), 300_000)
	if err := os.WriteFile(filepath.Join(root, "a.bin"), content, 0o600); err != nil {
		t.Fatal(err)
	}
	cert, key := filepath.Join(root, ".crt"), filepath.Join(root, ".key")
	roots := certtest.Issue(t, 1, cert, key)
	r := startFront(t, startFleet(t, 1), func(w *link.WebSpec) {
		w.Root, w.Cert, w.Key, w.TrustedProxies = root, cert, key, []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	})
	url := strings.Replace(r.url, "http:", "https:", 1)
	for name, two := range versions {
		t.Run(name, func(t *testing.T) {
			client := newClient(t, two)
			tr := client.Transport.(*http.Transport)
			tr.TLSClientConfig = &tls.Config{RootCAs: roots}
			tr.Protocols.SetHTTP2(two)
			for _, tc := range []struct {
				span   string
				status int
				want   []byte
			}{
				{"", 200, content},
				{"bytes=5-2000004", 206, content[5:2000005]},
				{"bytes=-3", 206, content[len(content)-3:]},
				{"bytes=9000000-", 416, nil},
			} {
				req, _ := http.NewRequest(http.MethodGet, url+"/a.bin", nil)
				if tc.span != "" {
					req.Header.Set("Range", tc.span)
				}
				res, err := client.Do(req)
				if err != nil {
					t.Fatal(err)
				}
				got, err := io.ReadAll(res.Body)
				_ = res.Body.Close()
				if err != nil || res.StatusCode != tc.status || tc.want != nil && !bytes.Equal(got, tc.want) {
					t.Errorf("%q: %s, %d bytes, %v", tc.span, res.Status, len(got), err)
				}
			}
			for said, want := range map[string]string{
				"192.0.2.1": "192.0.2.1:", "192.0.2.1:99": "192.0.2.1:",
				"[2001:db8::1]:99": "[2001:db8::1]:", "[2001:db8::1]": "[2001:db8::1]:",
				"2001:db8::1": "[2001:db8::1]:",
			} {
				req, _ := http.NewRequest(http.MethodGet, url+"/echo", nil)
				req.Header.Set("X-Forwarded-For", said)
				res, err := client.Do(req)
				if err != nil {
					t.Fatal(err)
				}
				var got echoed
				err = json.NewDecoder(res.Body).Decode(&got)
				_ = res.Body.Close()
				if err != nil || got.Remote != want || !got.TLS ||
					got.Proto != res.Proto || two != (res.ProtoMajor == 2) {
					t.Errorf("%s: %+v %v", said, got, err)
				}
			}
		})
	}
}
