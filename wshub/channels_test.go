package wshub

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
)

// quote is a JSON string.
func quote(s string) string { return string(appendString(nil, s)) }

// enter subscribes to a presence channel and returns the ids that are there.
func (c *client) enter(channel, data string) []string {
	c.t.Helper()
	auth := testApp.sign(c.id + ":" + channel + ":" + data)
	e := c.ask(`{"event":"pusher:subscribe","data":{"channel":"` +
		channel + `","auth":"` + auth + `","channel_data":` + quote(data) + `}}`)
	var d struct {
		Presence struct {
			Count int
			IDs   []string
			Hash  map[string]json.RawMessage
		}
	}
	if err := json.Unmarshal([]byte(e.Data), &d); err != nil || e.Event != "pusher_internal:subscription_succeeded" ||
		d.Presence.Count != len(d.Presence.IDs) || len(d.Presence.Hash) != d.Presence.Count {
		c.t.Fatalf("%+v %v", e, err)
	}
	slices.Sort(d.Presence.IDs)
	return d.Presence.IDs
}

// A user with several tabs comes once and leaves once.
func TestPresence(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{Apps: []App{{ID: "shop", Key: "key", Secret: "secret", MaxMembers: 3}}})
	a, b, b2, c := connect(t, addr), connect(t, addr), connect(t, addr), connect(t, addr)
	const room = "presence-room"
	is := func(got []string, want ...string) {
		t.Helper()
		if !slices.Equal(got, want) {
			t.Errorf("%v are there, want %v", got, want)
		}
	}
	is(a.enter(room, `{"user_id":"ada","user_info":{"name":"Ada"}}`), "ada")
	is(a.enter(room, `{"user_id":"ada","user_info":{"name":"Ada"}}`), "ada") // again
	is(b.enter(room, `{"user_id":7}`), "7", "ada")
	a.expect("who comes", a.next(), event{"pusher_internal:member_added", room, `{"user_id":"7"}`})
	is(b2.enter(room, `{"user_id":"7"}`), "7", "ada")
	is(c.enter(room, `{"user_id":"é\"","user_info":null}`), "7", "ada", `é"`)
	for _, one := range []*client{a, b, b2} { // and not of the second tab
		one.expect("who comes", one.next(), event{
			"pusher_internal:member_added", room, `{"user_id":"é\"","user_info":null}`,
		})
	}
	late := connect(t, addr)
	data := `{"user_id":"late"}`
	full := late.ask(`{"event":"pusher:subscribe","data":{"channel":"` +
		room + `","auth":"` + testApp.sign(late.id+":"+room+":"+data) + `","channel_data":` + quote(data) + `}}`)
	if full.Event != "pusher:subscription_error" || !strings.Contains(full.Data, `"status":429`) {
		t.Errorf("%+v", full)
	}
	b.send(`{"event":"pusher:unsubscribe","data":{"channel":"` + room + `"}}`)
	b.ask(`{"event":"pusher:ping"}`)
	must(t, publish(h, room, "1"))
	a.expect("one tab is left", a.next(), event{"e", room, "1"})
	b2.Close() // without a word
	a.expect("who leaves", a.next(), event{"pusher_internal:member_removed", room, `{"user_id":"7"}`})
	is(b.enter(room, `{"user_id":"8"}`), "8", "ada", `é"`)
	a.Close()
	b.Close()
	c.Close()
	late.Close()
	eventually(t, "nothing is left", func() bool {
		return h.Status() == Status{Messages: 1} && len(h.apps["shop"].channels) == 0
	})
}

func TestMembers(t *testing.T) {
	t.Parallel()
	for data, want := range map[string]string{
		`{"user_id":"a"}`: "a", `{"user_id":12}`: "12", `{"user_id":-1.5}`: "-1.5", `{"user_id":" "}`: " ",
		``: "", `[]`: "", `{}`: "", `{"user_id":null}`: "", `{"user_id":""}`: "", `{"user_id":{}}`: "",
		`{"user_id":true}`: "",
		`{"user_id":"` + strings.Repeat("a", 129) + `"}`:                     "",
		`{"user_id":1,"user_info":"` + strings.Repeat("a", maxMember) + `"}`: "",
	} {
		m, err := newMember(data)
		if want == "" && err == nil || want != "" && (err != nil || m.id != want) {
			t.Errorf("%.50s: %+v %v", data, m, err)
		}
	}
}

// Client events reach the others of a private channel, and no more of them than the limit.
func TestClientEvents(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	_, addr := newHub(t, Config{
		Clock: spy, MaxHTTPEventBytes: 100, Apps: []App{
			testApp, {ID: "mute", Key: "mute", Secret: "s", MaxClientEvents: -1},
		},
	})
	a, b := connect(t, addr), connect(t, addr)
	for _, c := range []*client{a, b} {
		c.ask(subscribe("private-x", testApp.sign(c.id+":private-x")))
		c.ask(subscribe("private-encrypted-x", testApp.sign(c.id+":private-encrypted-x")))
		c.join("x")
	}
	say := func(channel, data string) string {
		return `{"event":"client-typing","channel":"` + channel + `","data":` + data + `}`
	}
	a.send(say("private-x", `{"who":"ada"}`))
	b.expect("the other one", b.next(), event{"client-typing", "private-x", `{"who":"ada"}`})
	told := func(c *client, text, want string) {
		t.Helper()
		if e := c.ask(text); e.Event != "pusher:error" || !strings.Contains(e.Data, want) {
			t.Errorf("%s: %+v", text, e)
		}
	}
	told(a, say("x", `1`), "private")
	told(a, say("private-encrypted-x", `1`), "private")
	told(a, say("private-y", `1`), "subscribed")
	told(a, say("private-x", `"`+strings.Repeat("x", 101)+`"`), "too large")
	a.enter("presence-x", `{"user_id":"ada"}`)
	b.enter("presence-x", `{"user_id":"bob"}`)
	a.next() // bob
	b.send(say("presence-x", `"hello"`))
	_, text, err := a.ReadMessage()
	if want := `{"event":"client-typing","channel":"presence-x","data":"hello","user_id":"bob"}`; string(text) !=
		want || err != nil {
		t.Errorf("%s %v, want %s", text, err, want)
	}
	for range 9 { // with the first one
		a.send(say("private-x", `2`))
		b.next()
	}
	told(a, say("private-x", `3`), `"code":4301`)
	spy.Advance(time.Second)
	a.send(say("private-x", `4`))
	b.expect("a second later", b.next(), event{"client-typing", "private-x", `4`})

	mute := dial(t, addr, "/app/mute?protocol=7", nil)
	mute.next()
	mute.join("x")
	told(mute, say("x", `1`), "takes no client events")
}

// A cache channel gives its last event to who comes, for half an hour.
func TestCacheChannels(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, Ping: time.Hour, MaxPendingBytes: 4000})
	c := connect(t, addr)
	join := func(channel string, want event) {
		t.Helper()
		c.expect(channel, c.ask(subscribe(channel, testApp.sign(c.id+":"+channel))), succeeded(channel))
		c.expect("what is kept of "+channel, c.next(), want)
		c.send(`{"event":"pusher:unsubscribe","data":{"channel":"` + channel + `"}}`)
		c.ask(`{"event":"pusher:ping"}`)
	}
	join("cache-x", event{"pusher:cache_miss", "cache-x", "{}"})
	must(t, publish(h, "cache-x", "1"))
	must(t, publish(h, "cache-x", "2"))
	join("cache-x", event{"e", "cache-x", "2"})
	for _, channel := range []string{"private-cache-x", "private-encrypted-cache-x"} {
		must(t, publish(h, channel, "3"))
		join(channel, event{"e", channel, "3"})
	}
	for i := range 5 { // 1000 bytes are kept
		must(t, publish(h, fmt.Sprint("cache-", i), "4"))
	}
	join("cache-4", event{"e", "cache-4", "4"})
	join("cache-x", event{"pusher:cache_miss", "cache-x", "{}"})
	for range 30 * 60 {
		spy.Advance(time.Second)
	}
	join("cache-4", event{"pusher:cache_miss", "cache-4", "{}"})
	h.cache.mu.Lock()
	defer h.cache.mu.Unlock()
	if n := len(h.cache.by) + h.cache.size; n != 0 {
		t.Error(n)
	}
}

// What a client sends is not kept.
func TestCacheWithoutClientEvents(t *testing.T) {
	t.Parallel()
	_, addr := newHub(t, Config{})
	const channel = "private-cache-x"
	a, b := connect(t, addr), connect(t, addr)
	a.ask(subscribe(channel, testApp.sign(a.id+":"+channel)))
	a.next()
	a.send(`{"event":"client-x","channel":"` + channel + `","data":1}`)
	a.ask(`{"event":"pusher:ping"}`)
	b.ask(subscribe(channel, testApp.sign(b.id+":"+channel)))
	b.expect("nothing", b.next(), event{"pusher:cache_miss", channel, "{}"})
}

func TestSubscriptionCount(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	_, addr := newHub(t, Config{
		Clock: spy, Apps: []App{{ID: "shop", Key: "key", Secret: "secret", SubscriptionCount: true}},
	})
	a, b := connect(t, addr), connect(t, addr)
	a.join("x")
	b.join("x")
	counted := func(c *client, n int) {
		t.Helper()
		spy.Advance(time.Second)
		c.expect("the count", c.next(), event{
			"pusher_internal:subscription_count", "x", fmt.Sprintf(`{"subscription_count":%d}`, n),
		})
	}
	counted(a, 2)
	b.next()
	b.send(`{"event":"pusher:unsubscribe","data":{"channel":"x"}}`)
	b.ask(`{"event":"pusher:ping"}`)
	counted(a, 1)
	spy.Advance(time.Second)
	a.expect("no more", a.ask(`{"event":"pusher:ping"}`), event{Event: "pusher:pong", Data: "{}"})
}

func (c *client) signIn(data string) event {
	c.t.Helper()
	return c.ask(`{"event":"pusher:signin","data":{"auth":"` +
		testApp.sign(c.id+"::user::"+data) + `","user_data":` + quote(data) + `}}`)
}

// A user who has signed in has a channel of his own, is watched, and can be sent away.
func TestUsers(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	ada, bob, bob2 := connect(t, addr), connect(t, addr), connect(t, addr)
	const adaData = `{"id":"ada","user_info":{"x":1},"watchlist":["bob","bob","carl"]}`
	success := func(data string) event {
		return event{Event: "pusher:signin_success", Data: `{"user_data":` + quote(data) + `}`}
	}
	watched := func(what, id string) event {
		return event{
			Event: "pusher_internal:watchlist_events",
			Data:  `{"events":[{"name":"` + what + `","user_ids":["` + id + `"]}]}`,
		}
	}
	ada.expect("signing in", ada.signIn(adaData), success(adaData))
	ada.expect("again", ada.signIn(adaData), success(adaData))
	bob.expect("signing in", bob.signIn(`{"id":"bob","watchlist":["ada"]}`),
		success(`{"id":"bob","watchlist":["ada"]}`))
	bob.expect("who is there", bob.next(), watched("online", "ada"))
	ada.expect("who comes", ada.next(), watched("online", "bob"))
	bob2.signIn(`{"id":"bob"}`)

	const own = "#server-to-user-bob"
	bob.expect("his channel", bob.ask(subscribe(own, "")), succeeded(own))
	if e := ada.ask(subscribe(own, "")); e.Event != "pusher:subscription_error" {
		t.Errorf("%+v", e)
	}
	must(t, publish(h, own, "1"))
	bob.expect("an event for him", bob.next(), event{"e", own, "1"})

	// Without channel_data a presence channel takes who has signed in.
	e := ada.ask(subscribe("presence-a", testApp.sign(ada.id+":presence-a")))
	if want := `{"presence":{"count":1,"ids":["ada"],"hash":{"ada":{"x":1}}}}`; e.Data != want {
		t.Errorf("%s, want %s", e.Data, want)
	}
	if n := h.Status().Channels; n != 2 {
		t.Errorf("%d channels, want 2", n)
	}
	h.terminate(h.apps["shop"], "bob")
	for _, c := range []*client{bob, bob2} {
		if code := c.closed(); code != 4009 {
			t.Error(code)
		}
		c.Close()
	}
	ada.expect("who leaves", ada.next(), watched("offline", "bob"))
	for _, data := range []string{`{"id":"eve"}`, `{"id":7}`, `{}`, ``} {
		c := ada
		if data != `{"id":"eve"}` { // who is not the one that has signed in
			c = connect(t, addr)
		}
		if e := c.signIn(data); !strings.Contains(e.Data, `"code":4009`) || c.closed() != 4009 {
			t.Errorf("%s: %+v", data, e)
		}
		c.Close()
	}
	forged := connect(t, addr)
	forged.send(`{"event":"pusher:signin","data":{"auth":"` +
		testApp.sign(ada.id+`::user::{"id":"ada"}`) + `","user_data":"{\"id\":\"ada\"}"}}`)
	if code := forged.closed(); code != 4009 {
		t.Error(code)
	}
	forged.Close()
	eventually(t, "nothing is left", func() bool {
		return h.Status() == Status{Messages: 1} && len(h.apps["shop"].channels) == 0
	})
}
