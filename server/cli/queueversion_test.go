package cli

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"pogod/internal/command"
	"pogod/queue/client"
)

// slowYes lets something happen before it answers.
type slowYes func()

func (meanwhile slowYes) Read(p []byte) (int, error) {
	meanwhile()
	return copy(p, "y\n"), io.EOF
}

func TestARunEndsOnlyTheWaitThatItsQuestionHasNamed(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	id := n.begin(command.Options{})
	n.settle(command.WaitFor, "approved", time.Hour)

	yes := slowYes(func() {
		_, err := n.Signal(t.Context(), "q", client.Signal{Job: id, Name: "approved"})
		n.machine.OK(err)
		n.reserve()
		n.settle(command.WaitFor, "paid", time.Hour)
	})
	status, _, said := runOn(screens{stderr: true}, Deps{Stdin: yes}, "queue", "--admin", n.commands.address, "run", "q", id)
	if status == 0 || !strings.Contains(said, `it now waits for the signal "paid"`) {
		t.Errorf("%d: %s", status, said)
	}
	n.says("", []string{"signal", "q", id, "paid"}, "and is ready")
}

func TestADeletionSaysWhatHasChanged(t *testing.T) {
	t.Parallel()
	n := newStepNode(t)
	replacing := client.PushOptions{UniqueKey: "k", OnDuplicate: command.Replace}
	push := func() (id, version string) {
		pushed, err := n.PushWith(t.Context(), "q", []byte("same"), replacing)
		n.machine.OK(err)
		j, err := n.Job(t.Context(), "q", pushed.ID.String())
		n.machine.OK(err)
		return pushed.ID.String(), j.Version()
	}
	id, first := push()
	_, second := push()

	deletion := func(query string, status int, says string) {
		t.Helper()
		address := "http://" + n.commands.address + "/api/v1/queues/q/jobs/" + id + query
		request, err := http.NewRequestWithContext(t.Context(), http.MethodDelete, address, nil)
		n.machine.OK(err)
		request.Close = true
		request.Header.Set("Content-Type", "application/json")
		answer, err := http.DefaultClient.Do(request)
		n.machine.OK(err)
		defer answer.Body.Close()
		if text, _ := io.ReadAll(answer.Body); answer.StatusCode != status || !strings.Contains(string(text), says) {
			t.Errorf("%s: %d %s", query, answer.StatusCode, text)
		}
	}
	deletion("?version=", 400, "version must be")
	deletion("?version=ready", 400, "version must be")
	deletion("?name=Other", 400, "takes no filter")
	deletion("?version="+first, 409, "a push has replaced its payload")
	n.reserve()
	deletion("?version="+second, 409, "it is running now")
	n.settle(command.Release, "again", 0)
	deletion("?version="+second, 409, "it has had another attempt")
	j, err := n.Job(t.Context(), "q", id)
	n.machine.OK(err)
	deletion("?version="+j.Version(), 200, `"count":1`)
}
