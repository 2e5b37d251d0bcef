package pogo

import (
	"cmp"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/lists"
	"pogod/internal/parse"
	"pogod/server/config"
)

const (
	asInPogo = "as in Pogo"
	noImport = "pogod keeps the jobs in [node] data_dir, and imports none. Let Pogo empty its queues first"
)

var ofQueue = map[string]string{"reserve_timeout": "workers do not poll"}

func (c *converter) queue(d directive) {
	c.within(d.Block, ofQueue, func(o options) {
		_, hasName := o["name"]
		_, hasSize := o["size"]
		_, hasBackend := o["backend"]
		isFirstVersion := hasName || hasSize && !hasBackend
		if isFirstVersion {
			c.differs(d, "these are the options of its version 1. Its worker must now ack each job, or the job runs again")
		} else if !hasBackend { // Redis is its default
			c.differs(d, noImport)
		}

		c.queueLimits(o)
		c.queueWorker(o, isFirstVersion)
		c.stops = append(c.stops, o.take("shutdown_timeout"))
	})
}

func (c *converter) queueLimits(o options) {
	t := c.Table("[queue]")
	c.setAmount(t, "max_payload_bytes", o.take("max_message_bytes", "max_payload_bytes"))

	attempts := o.take("max_attempts")
	if c.setAmount(t, "max_attempts", attempts) {
		c.setAmount(t, "max_crashes", attempts)
	}

	timeout, backoff := o.take("visibility_timeout"), `"90s"`
	if c.setAmount(t, "visibility_timeout", timeout) {
		backoff = c.text(timeout.Args()[0])
	}
	t.Set("backoff", "["+backoff+"]", "as in Pogo, a job that was not settled comes again after visibility_timeout")

	c.backend(t, o.take("backend"), o.take("size"))
}

// backend sets the limits of a queue in memory. One in Redis has none.
func (c *converter) backend(t *Table, d, size directive) {
	if d.Words == nil {
		c.setAmount(t, "max_messages", size)
		return
	}

	if len(d.Args()) == 0 || byDefault(d.Args()[0]) != "memory" {
		c.differs(d, noImport)
		if size.Words != nil {
			c.differs(size, "it has no effect with Redis")
		}
		return
	}

	c.within(d.Block, nil, func(o options) {
		if !c.setAmount(t, "max_messages", o.take("max_messages")) && !c.setAmount(t, "max_messages", size) {
			t.Set("max_messages", "1000", asInPogo)
		}
		if !c.setAmount(t, "max_bytes", o.take("max_total_bytes")) {
			t.Set("max_bytes", `"64MiB"`, asInPogo)
		}
	})
}

func (c *converter) queueWorker(o options, isFirstVersion bool) {
	t := c.Table("[[worker]]")
	if !c.setText(t, "script", o.take("worker")) {
		t.Set("script", `"queue-worker.php"`, "")
	}

	queues := o.take("queues")
	if names := c.queueNames(queues); names == nil || !c.set(t, "queues", c.list(names), queues) {
		t.Set("queues", `["default"]`, "")
	}

	// Pogo reserves "concurrency" jobs at once, and runs them in its threads.
	jobs, threads := o.take("concurrency"), o.take("min_threads", "num_threads", "worker_threads")
	switch {
	case isFirstVersion && jobs.Words == nil:
		c.setAmount(t, "processes", threads)
	case numberOf(threads) > 0 && numberOf(threads) < numberOf(jobs):
		c.setAmount(t, "processes", threads)
	case !c.setAmount(t, "processes", jobs):
		t.Set("processes", "1", asInPogo)
		if numberOf(threads) > 1 {
			c.differs(threads, "without concurrency, Pogo runs one job at a time. So does pogod, until you raise processes")
		}
	}
}

// numberOf returns the argument without any variable set, or 0.
func numberOf(d directive) float64 {
	if len(d.Args()) == 0 {
		return 0
	}
	n, _ := strconv.ParseFloat(byDefault(d.Args()[0]), 64) // 0 if it is none
	return n
}

// queueNames splits lists such as "high,low". A node does not split the value of a variable.
func (c *converter) queueNames(d directive) (names []word) {
	isBetween := func(r rune) bool { return r == ',' || r == ' ' || r == '\t' || r == '\n' }
	for _, w := range d.Args() {
		parts := strings.FieldsFunc(byDefault(w), isBetween)
		switch {
		case w.HasVariable() && len(parts) <= 1:
			c.differs(d, "its variable must name one queue. If there are more, list them in [[worker]] queues")
			names = append(names, w)
			continue
		case w.HasVariable():
			c.differs(d, "the queues are those of its default, because a variable can name only one")
		}

		for _, name := range parts {
			names = append(names, word{Text: name})
		}
	}
	return names
}

var ofScheduler = map[string]string{"num_threads": "one run goes at a time, as in Pogo"}

func (c *converter) scheduler(d directive) {
	t := c.Table("[[schedule]]")
	t.Set("name", `"scheduler"`, "")
	t.Set("cron", `"* * * * *"`, "")

	c.within(d.Block, ofScheduler, func(o options) {
		if worker := o.take("worker"); len(worker.Args()) > 0 {
			c.hasPlaceholder(worker, c.text(worker.Args()[0]))
			t.Set("worker", c.text(worker.Args()[0]), "")
		} else {
			t.Set("command", config.TOML(c.command(o.take("command"), o.take("dir"))), "")
			t.Set("timeout", `"5m"`, asInPogo)
		}

		c.setText(t, "name", o.take("name"))
		c.setAmount(t, "timeout", o.take("timeout"))
		c.setText(t, "overlap", o.take("overlap"))
		c.stops = append(c.stops, o.take("shutdown_grace"))
	})

	t.Set("catch_up", `"none"`, "as in Pogo, a minute in which the node was down has no run")
}

// command returns a line for the shell.
func (c *converter) command(command, dir directive) string {
	args := command.Args()
	switch {
	case len(args) == 0:
		args = []word{{Text: "php"}, {Text: "artisan"}, {Text: "schedule:run"}}
	case len(args) > 1 && args[1].Text == "php-cli" &&
		(args[0].Text == "/proc/self/exe" || strings.HasPrefix(path.Base(args[0].Text), "frankenphp")):
		args = slices.Concat([]word{{Text: "php"}}, args[2:])
	}

	line := strings.Join(lists.Map(args, c.shell), " ")
	if ofImport.MatchString(line) {
		c.open(command, "its import has no value for a placeholder")
	}
	if w, ok := c.argument(dir); ok && w.Text != "." {
		c.nameIfOutside(dir, w.Text)
		w.IsQuoted = true
		line = "cd " + c.shell(w) + " && " + line
	}
	return line
}

// pools converts the option "pogo", which is itself the pool "default" if it has a worker.
func (c *converter) pools(d directive) {
	own := slices.DeleteFunc(slices.Clone(d.Block), func(d directive) bool { return d.Name() == "pool" })
	if len(own) > 0 {
		c.pool(directive{}, own)
	}
	for _, pool := range named(d.Block, "pool") {
		c.pool(pool, pool.Block)
	}
}

func (c *converter) pool(head directive, block []directive) {
	t := c.add("[[pool]]")
	if head.Words == nil {
		t.Set("name", `"default"`, "")
	} else if !c.setText(t, "name", head) {
		return
	}

	c.within(block, nil, func(o options) {
		c.setText(t, "script", o.take("worker"))
		c.setAmount(t, "processes", o.take("num_threads"))
		c.setAmount(t, "max_wait", o.take("max_wait"))
	})
}

// shutdownTimeout gives the node the longest of its modules' times.
func (c *converter) shutdownTimeout() {
	timeOf := func(d directive) time.Duration {
		length, _ := parse.Duration(byDefault(d.Args()[0])) // 0 if it is unknown
		return length
	}
	stops := slices.DeleteFunc(c.stops, func(d directive) bool { return len(d.Args()) == 0 })
	slices.SortStableFunc(stops, func(a, b directive) int { return cmp.Compare(timeOf(b), timeOf(a)) })

	t := c.Table("[node]")
	for _, d := range stops {
		if !t.Has("shutdown_timeout") {
			c.setAmount(t, "shutdown_timeout", d)
		} else if d.Args()[0].HasVariable() || timeOf(d) != timeOf(stops[0]) {
			c.differs(d, "the node has one shutdown_timeout for all")
		}
	}
}
