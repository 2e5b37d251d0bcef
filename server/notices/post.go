package notices

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"strings"
	"time"

	"pogod/internal/webhook"
	"pogod/server/config"
)

var (
	// ErrNoWebhook is returned when the configuration names no receiver.
	ErrNoWebhook = errors.New("[notices] has no webhook_url")
	errOvertakes = errors.New("it waits until an earlier notice about the same subject is posted")
)

// Post posts the payload of a job of config.NoticeQueue. After an error the job must be tried again.
func Post(ctx context.Context, queues Queues, kinds Kinds, rules *config.Notices, payload []byte) error {
	e, err := decode(payload)
	if err != nil {
		return err
	}
	queued, err := readNoticeQueue(ctx, queues, nil)
	if err != nil {
		return err
	}
	kind := kinds.of(e.Notice.topic)
	if queued.overtakes(e.Notice, kind) {
		return errOvertakes
	}
	return send(ctx, rules, e.Notice, kind.ViewOf(e.Notice.Subject))
}

// Try posts a notice of the kind "test" at once, without the queue.
func Try(ctx context.Context, rules *config.Notices, now time.Time) error {
	i := incident{strings.ToLower(rand.Text()), topic{Kind: "test"}, now.UTC().Truncate(time.Second)}
	return send(ctx, rules, Notice{i, stateOver, "This is a test. Notices of pogod will arrive here."}, "")
}

// chatText escapes what Slack and Mattermost would read as a link or a mention. The space after @ has no width.
var chatText = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", "@", "@\u200b", "](", "]\u200b(")

func send(ctx context.Context, rules *config.Notices, n Notice, view string) error {
	if rules.WebhookURL == "" {
		return ErrNoWebhook
	}

	link := ""
	n.Text = chatText.Replace(n.Text)
	if rules.DashboardURL != "" {
		link = strings.TrimRight(rules.DashboardURL, "#/") + "/#/" + view
		n.Text += " <" + strings.ReplaceAll(link, "&", "&amp;") + "|Open the dashboard>"
	}
	body := encode(struct {
		Notice
		Link string `json:"link"`
	}{n, link})

	header := map[string]string{}
	if rules.Secret != "" {
		mac := hmac.New(sha256.New, []byte(rules.Secret))
		_, _ = mac.Write(body) // never fails
		header["Pogod-Signature"] = "sha256=" + hex.EncodeToString(mac.Sum(nil))
	}
	return webhook.Post(ctx, rules.WebhookURL, body, header)
}
