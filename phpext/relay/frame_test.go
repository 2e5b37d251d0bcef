package relay

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"reflect"
	"testing"

	"golang.org/x/sys/unix"
)

// pair is a connection with both ends here.
func pair(t *testing.T) (*net.UnixConn, socket) {
	t.Helper()
	fds, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_STREAM|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		t.Fatal(err)
	}
	var ends [2]*net.UnixConn
	for i, fd := range fds {
		f := os.NewFile(uintptr(fd), "end")
		c, err := net.FileConn(f)
		if err != nil {
			t.Fatal(err)
		}
		_ = f.Close()
		ends[i] = c.(*net.UnixConn)
		t.Cleanup(func() { _ = c.Close() })
	}
	b, err := detach(ends[1])
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.close)
	return ends[0], b
}

// A request is the same on the other side.
func TestPage(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	sent := &http.Request{
		Method: "PUT", Host: "h:1", RemoteAddr: "[::1]:2", RequestURI: "/a%2Fb?c=d",
		URL:   &url.URL{Path: "/a/b", RawPath: "/a%2Fb", RawQuery: "c=d"},
		Proto: "HTTP/2.0", ProtoMajor: 2,
		TLS: &tls.ConnectionState{
			HandshakeComplete: true, Version: tls.VersionTLS13, CipherSuite: tls.TLS_AES_128_GCM_SHA256,
		},
		Header: http.Header{"A": {"1", "2"}, "B": {""}, "C": {}},
	}
	file, err := os.CreateTemp(t.TempDir(), "")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }()
	_, _ = file.WriteString("in a file")
	_, _ = file.Seek(0, io.SeekStart)
	in := newFileReader(b)
	for _, tc := range []struct {
		page Page
		body string
	}{
		{Page{}, ""},
		{Page{Body: []byte("here"), Size: 4}, "here"},
		{Page{File: file, Size: 9}, "in a file"},
	} {
		p := tc.page
		p.Request, p.Script, p.PathInfo = sent, "/s.php", "/info"
		frame, err := AppendPage(nil, &p)
		if err != nil {
			t.Fatal(err)
		}
		var rights []byte
		if p.File != nil {
			rights = unix.UnixRights(int(file.Fd()))
		}
		if _, _, err := a.WriteMsgUnix(frame, rights, nil); err != nil {
			t.Fatal(err)
		}
		op, frame, err := in.Next()
		if op != Request || err != nil {
			t.Fatal(op, err)
		}
		got, err := in.page(frame)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(got.Request.Body)
		_ = got.Request.Body.Close()
		if string(body) != tc.body || err != nil || got.Size != p.Size ||
			got.Script != "/s.php" || got.PathInfo != "/info" {
			t.Errorf("%q %v %+v", body, err, got)
		}
		want := sent.Clone(context.Background())
		want.Body, want.ContentLength = got.Request.Body, p.Size
		if p.Size > 0 {
			want.Header.Set("Content-Length", got.Request.Header.Get("Content-Length"))
		}
		if !reflect.DeepEqual(got.Request.WithContext(context.Background()), want) {
			t.Errorf("%+v\n%+v", got.Request, want)
		}
	}
}

// A front that ends with something unread resets the connection: that is an end like others.
func TestReset(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	_, _ = b.Write([]byte("unread"))
	_ = a.Close()
	in := newFileReader(b)
	if _, _, err := in.Next(); !errors.Is(err, unix.ECONNRESET) {
		t.Error(err)
	}
	if _, _, err := in.Next(); !errors.Is(err, io.EOF) {
		t.Error(err)
	}
}

// FuzzFrames: whatever comes is refused or understood, and costs no more than it is long.
func FuzzFrames(f *testing.F) {
	page, _ := AppendPage(nil, &Page{
		Request: &http.Request{URL: &url.URL{}, Header: http.Header{"A": {"b"}}}, Body: []byte("c"), Size: 1,
	})
	head, _ := appendAnswer(nil, Head, Answer{200, http.Header{"A": {"b", "c"}}})
	f.Add(page)
	f.Add(head)
	f.Add([]byte{0xff, 0xff, 0xff, 0xff, 1})
	f.Fuzz(func(t *testing.T, b []byte) {
		if len(b) < prefix {
			return
		}
		r := &Reader{buf: bytes.Clone(b), to: len(b)}
		for r.More() {
			_, frame, err := r.Next()
			if err != nil {
				return
			}
			if p, err := r.page(frame); err == nil && p.Request.Header == nil {
				t.Error("no header")
			} else if err != nil && !errors.Is(err, ErrFrame) {
				t.Error(err)
			}
			_, _ = ParseAnswer(frame)
		}
	})
}
