// Package jobdata finds a job's own data in what Laravel or Symfony has put around it. The dashboard's jobdata.js has
// the same rules. The texts that it returns are the users', and not yet fit for a terminal.
package jobdata

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

const (
	mostRead  = 256 << 10 // bytes of a payload
	encrypted = "encrypted"
)

var (
	laravel     = regexp.MustCompile(`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":"`)
	messenger   = regexp.MustCompile(`^\{"messenger":1,"(php|body)":"`)
	sealed      = regexp.MustCompile(`^\{"pogodEncrypted":"[^"]*"\}$`)
	laravelMail = regexp.MustCompile(`^Illuminate\\.*\\SendQueued(Mailable|Notifications)$`)
	mailInJSON  = regexp.MustCompile(`^\{"message":\{.*"(textCharset|htmlTemplate)":`)
	headerKey   = regexp.MustCompile(`^(value|address|date|\d+)$`)
)

// plumbing is what Laravel's traits and wrappers put into a job.
var plumbing = []string{
	"connection", "queue", "delay", "afterCommit", "middleware", "chained", "chainConnection", "chainQueue",
	"chainCatchCallbacks", "batchId", "messageGroup", "deduplicator", "debounceOwner", "uniqueLockOwner", "tries",
	"timeout", "backoff", "maxExceptions", "pogodHandle",
}

// mailParts names the places of the list as which Symfony serializes a mail.
var mailParts = map[string]map[string]string{
	`Symfony\Component\Mime\Email`:            {"0": "text", "2": "html", "4": "attachments"},
	`Symfony\Bridge\Twig\Mime\TemplatedEmail`: {"0": "htmlTemplate", "1": "textTemplate", "2": "context"},
}

// Of returns a text such as "order: 4711" for each member of a job's own data. ok is false if no framework has written
// the payload, or if it cannot be read.
func Of(payload string) (data []string, ok bool) {
	own, ok := read(payload)
	return lines(own.members), ok
}

type ownData struct {
	members []value
	isMail  bool // or a notification
}

// only returns one member, which is printed without a key.
func only(whole string) []value { return []value{{key: "0", kind: text, text: whole}} }

func read(payload string) (own ownData, ok bool) {
	payload = payload[:min(len(payload), mostRead)]
	if before := laravel.FindString(payload); before != "" {
		return ofLaravel(unquoted(payload[len(before):]))
	}

	found := messenger.FindStringSubmatch(payload)
	if found == nil {
		return ownData{}, false
	}
	form, body := found[1], unquoted(payload[len(found[0]):])
	if strings.HasPrefix(body, "TzozNjpc") { // an envelope in Base64, as for a mail with a binary attachment
		return ownData{members: only("binary"), isMail: true}, true
	}
	if form == "body" {
		return ownData{only(body), mailInJSON.MatchString(body)}, true
	}

	message := unserialize(body).member("message")
	if message.text == `Symfony\Component\Mailer\Messenger\SendEmailMessage` {
		return ownData{members: ofMail(message.member("message")), isMail: true}, true
	}
	return ownData{members: message.members}, message.kind == object
}

// Result returns the result of a job or a step as it is, or the word "encrypted".
func Result(result string) string {
	if sealed.MatchString(result) {
		return encrypted
	}
	return result
}

// unquoted reads a string of JSON from behind its first quote, as far as it goes: a search or a completed job may have
// only the beginning of a payload.
func unquoted(rest string) (plain string) {
	end := 0
	for end < len(rest) && rest[end] != '"' {
		next := end + 1
		if strings.HasPrefix(rest[end:], `\u`) {
			next = end + len(`\u0000`)
		} else if rest[end] == '\\' {
			next++
		}
		if next > len(rest) {
			break
		}
		end = next
	}

	_ = json.Unmarshal([]byte(`"`+rest[:end]+`"`), &plain) // what is no JSON stays ""
	return plain
}

func ofLaravel(serialized string) (own ownData, ok bool) {
	if strings.HasPrefix(serialized, "eyJpdiI6") { // {"iv": in Base64
		return ownData{members: only(encrypted)}, true
	}

	command := unserialize(serialized)
	return ownData{unwrapped(command), laravelMail.MatchString(command.text)}, command.kind == object
}

// unwrapped returns the members of the mail, event or notification in a command, or else the command's own.
func unwrapped(command value) []value {
	switch command.text {
	case `Illuminate\Mail\SendQueuedMailable`:
		return command.member("mailable").given()
	case `Illuminate\Broadcasting\BroadcastEvent`:
		return command.member("event").given()
	case `Illuminate\Notifications\SendQueuedNotifications`:
		isOther := func(m value) bool { return m.key != "notifiables" && m.key != "channels" }
		return append(command.member("notification").given(), slices.DeleteFunc(command.given(), isOther)...)
	case `Illuminate\Events\CallQueuedListener`:
		data := command.member("data").given()
		if len(data) == 1 && data[0].members != nil {
			return data[0].given()
		}
		return data
	}
	return slices.DeleteFunc(command.members, isPlumbing)
}

func isPlumbing(m value) bool {
	return slices.Contains(plumbing, m.key) || m.key == "job" && m.text == "null" // Laravel's is null until the job runs
}

func ofMail(mail value) (members []value) {
	for _, header := range headersIn(mail).member("headers").members {
		members = append(members, value{key: header.key, kind: text, text: strings.Join(textsOf(header), ", ")})
	}

	names := mailParts[mail.text]
	if names == nil {
		return append(members, mail)
	}
	for _, part := range mail.given() {
		part.key = names[part.key]
		if part.key != "" {
			members = append(members, part)
		}
	}
	return members
}

// headersIn goes down the lists in which each class of a mail has its parent's data.
func headersIn(mail value) value {
	if first := mail.member("0"); first.text == `Symfony\Component\Mime\Header\Headers` {
		return first
	}
	for _, parent := range slices.Backward(mail.members) {
		if parent.isList() {
			return headersIn(parent)
		}
	}
	return value{}
}

// textsOf returns a header's value, or its addresses.
func textsOf(header value) (texts []string) {
	for _, m := range header.members {
		if m.kind == text && headerKey.MatchString(m.key) {
			texts = append(texts, m.text)
		}
		texts = append(texts, textsOf(m)...)
	}
	return texts
}
