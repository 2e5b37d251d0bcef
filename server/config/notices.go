package config

import (
	"errors"
	"strings"
	"time"

	"pogod/internal/parse"
)

// Notices is the section [notices].
type Notices struct {
	WebhookURL     string // a secret; "": nothing is posted
	Secret         string // "": nothing is signed
	Wait           time.Duration
	QueueWaits     map[string]time.Duration
	OutboxWait     time.Duration // 0: for ever
	RemoteSilence  time.Duration // 0: for ever
	BackupAge      time.Duration // 0: for ever
	Failures       int
	PageFailures   int
	FailuresWithin time.Duration
	SlowDisks      bool
	OverAfter      time.Duration
	DashboardURL   string // "": notices have no link
}

const (
	// NoticeQueue is where notices wait. It is declared when [notices] has a webhook.
	NoticeQueue = "pogod-notices"
	// KeptNotices is how many completed jobs NoticeQueue keeps. The newest says what is open.
	KeptNotices = 200
)

// WaitOf returns how long the jobs of a queue may wait without a notice. 0 means for ever.
func (n *Notices) WaitOf(queue string) time.Duration {
	if wait, own := n.QueueWaits[queue]; own {
		return wait
	}
	return n.Wait
}

// IsOwnQueue reports whether the node itself pushes to a queue, which therefore has limits of its own.
func IsOwnQueue(name string) bool { return name == WebhookQueue || name == NoticeQueue }

var aWait = lasting(0, 24*time.Hour)

func checkDashboardURL(text string) error {
	if checkWebhookURL(text) != nil || !isWord(text, "<>|?@") || strings.Contains(strings.TrimRight(text, "#/"), "#") {
		return errors.New(`must be the address of the dashboard's first page, such as "https://example.org/pogod"`)
	}
	return nil
}

func queueWaits(to *map[string]time.Duration) field {
	decode := func(d *decoder, key string, v *value) error {
		*to = map[string]time.Duration{}
		for _, e := range v.entries {
			if err := parse.CheckName(e.key); err != nil {
				return fault(e.at, "the name of a queue in %s %v", key, err)
			}
			var wait time.Duration
			if err := duration(&wait, 0, aWait).decode(d, key+"."+e.key, e.val); err != nil {
				return err
			}
			(*to)[e.key] = wait
		}
		return nil
	}
	return newField(to, nil, typeWaits, "each "+aWait.words, decode).
		only(kindTable, `a table of durations, such as { reports = "1h" }`)
}
