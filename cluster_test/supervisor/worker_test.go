package supervisor_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"time"
)

const (
	asWorker = "as-worker"
	// workerURLEnv sends the worker to another address than its supervisor.
	workerURLEnv = "WORKER_URL"
	// workerQueueEnv gives it another queue.
	workerQueueEnv = "WORKER_QUEUE"
)

type object = map[string]any

// work is a remote worker that handles no signal. A payload says what its job does: "sleep DURATION", "await FILE",
// or "hang", which starts a process in a session of its own. It prints "begin" and "end", each with its process id and
// the payload.
func work() {
	queue := cmp.Or(os.Getenv(workerQueueEnv), queue)
	name := fmt.Sprint(os.Getenv("POGOD_WORKER_NAME"), ":", os.Getpid())
	queues := []string{cmp.Or(os.Getenv(workerQueueEnv), queue)}
	for {
		var job struct {
			Offer       *struct{ ID, Queue string }
			ID, Payload string
		}
		call("/offers", object{"worker": name, "queues": queues, "wait": 5}, &job)
		terms := object{"worker": name, "renews": true}
		if job.Offer == nil || !call("/queues/"+job.Offer.Queue+"/offers/"+job.Offer.ID+"/accept", terms, &job) {
			continue
		}

		delivery := "/queues/" + job.Offer.Queue + "/deliveries/" + job.ID
		switch words := strings.Fields(job.Payload); words[0] {
		case "hang":
			child := exec.Command("setsid", "sleep", "3600")
			_ = child.Start()
			call(delivery+"/report", object{"output": "a line of the job's log"}, &job)
			fmt.Println("child", child.Process.Pid)
			fmt.Println("begin", os.Getpid(), job.Payload)
			_ = child.Wait()
		case "await":
			fmt.Println("begin", os.Getpid(), job.Payload)
			for _, err := os.Stat(words[1]); err != nil; _, err = os.Stat(words[1]) {
				time.Sleep(50 * time.Millisecond)
			}
		case "sleep":
			fmt.Println("begin", os.Getpid(), job.Payload)
			lasts, _ := time.ParseDuration(words[1])
			time.Sleep(lasts)
		}
		fmt.Println("end", os.Getpid(), job.Payload)
		call(delivery+"/ack", object{}, &job)
	}
}

// call repeats a call on the nodes in turn. It returns false for 409, and exits at 400.
func call(path string, body object, answer any) bool {
	urls := strings.Split(cmp.Or(os.Getenv(workerURLEnv), os.Getenv("POGOD_URL")), ",")
	text, _ := json.Marshal(body)
	for try := 0; ; try++ {
		request, _ := http.NewRequest(http.MethodPost, urls[try%len(urls)]+"/api/v1"+path, bytes.NewReader(text))
		request.Header.Set("Authorization", "Bearer "+os.Getenv("POGOD_TOKEN"))
		request.Header.Set("Content-Type", "application/json")

		if response, err := (&http.Client{Timeout: 10 * time.Second}).Do(request); err == nil {
			if response.StatusCode == http.StatusBadRequest {
				_, _ = io.Copy(os.Stdout, response.Body)
				os.Exit(1)
			}
			err = json.NewDecoder(response.Body).Decode(answer)
			response.Body.Close()
			if response.StatusCode == http.StatusConflict || response.StatusCode == http.StatusOK && err == nil {
				return response.StatusCode == http.StatusOK
			}
		}
		time.Sleep(200 * time.Millisecond)
	}
}
