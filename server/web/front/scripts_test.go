package front

import (
	"net"
	"net/http"
	"time"

	"pogod/phpext/relay"
)

// Scripts stand for PHP. One that keeps running after its answer returns a channel that is closed at its end.
type Scripts interface {
	ServePage(w http.ResponseWriter, r *http.Request, script, pathInfo string) (ended <-chan struct{})
}

// described is the answer of a script, with what the script says about itself.
type described struct {
	*relay.Exchange
	outcome relay.Outcome
}

// ServeScripts is a PHP process until leave is closed.
func ServeScripts(ln *net.UnixListener, scripts Scripts, cfg relay.Config, leave <-chan struct{}) error {
	server, err := relay.NewServer(ln, cfg, leave)
	if err != nil {
		return err
	}

	for x := server.Next(); x != nil; x = server.Next() {
		w := &described{Exchange: x}
		if ended := scripts.ServePage(w, x.Request, x.Script, x.PathInfo); ended != nil {
			x.End(w.outcome)
			<-ended
		}
		x.Free(w.outcome)
	}
	return server.Err()
}

// awaitGone waits for a while, or until the client has gone. Like PHP, a script must ask to find that out.
func awaitGone(r *http.Request, most time.Duration) {
	for begin := time.Now(); r.Context().Err() == nil && time.Since(begin) < most; {
		time.Sleep(min(most, 5*time.Millisecond))
	}
}
