package node

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"pogod/server/config"
	"pogod/server/config/configtest"
)

func TestNamesHaveMetricsOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for _, wanted := range []bool{false, true} {
		dir := short(t)
		file := configtest.Load(t, dir, fmt.Sprintf(
			"[admin]\nlisten = '127.0.0.1:0'\nmetrics_by_name = %t\n[node]\nsocket = %q\n[queue.mail]\n",
			wanted, dir+"/s")).File
		n := searchedNode{startWith(t, config.Options{File: file}, slog.DiscardHandler), t}
		n.push("mail", 3, "", map[string]any{"name": `App\Send`})
		n.history.History.Collect()

		answer, err := http.Get("http://" + n.admin.tcp.Addr().String() + "/metrics")
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(answer.Body)
		_ = answer.Body.Close()

		const series = `pogod_cluster_name_events_total{event="pushed",name="App\\Send",queue=""} 3`
		if err != nil || strings.Contains(string(text), series) != wanted {
			t.Errorf("with metrics_by_name = %t: %v\n%s", wanted, err, text)
		}
	}
}
