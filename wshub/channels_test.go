package wshub

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pogod/internal/clock"
	"pogod/wshub/internal/pusher"
)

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
	is(a.Enter(room, `{"user_id":"ada","user_info":{"name":"Ada"}}`), "ada")
	is(a.Enter(room, `{"user_id":"ada","user_info":{"name":"Ada"}}`), "ada") // again
	is(b.Enter(room, `{"user_id":7}`), "7", "ada")
	a.Expect("who comes", a.Next(), pusher.EventOf("pusher_internal:member_added", room, `{"user_id":"7"}`))
	is(b2.Enter(room, `{"user_id":"7"}`), "7", "ada")
	is(c.Enter(room, `{"user_id":"é\"","user_info":null}`), "7", "ada", `é"`)
	for _, one := range []*pusher.Client{a, b, b2} { // and not of the second tab
		one.Expect("who comes", one.Next(), pusher.EventOf(
			"pusher_internal:member_added", room, `{"user_id":"é\"","user_info":null}`,
		))
	}
	late := connect(t, addr)
	data := `{"user_id":"late"}`
	full := late.Ask(`{"event":"pusher:subscribe","data":{"channel":"` +
		room + `","auth":"` + testApp.sign(late.ID+":"+room+":"+data) + `","channel_data":` + pusher.Quote(data) + `}}`)
	if full.Event != "pusher:subscription_error" || !strings.Contains(full.Data, `"status":429`) {
		t.Errorf("%+v", full)
	}
	b.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + room + `"}}`)
	b.Ask(`{"event":"pusher:ping"}`)
	must(t, publish(h, room, "1"))
	a.Expect("one tab is left", a.Next(), pusher.EventOf("e", room, "1"))
	b2.Close() // without a word
	a.Expect("who leaves", a.Next(), pusher.EventOf("pusher_internal:member_removed", room, `{"user_id":"7"}`))
	is(b.Enter(room, `{"user_id":"8"}`), "8", "ada", `é"`)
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
	for _, c := range []*pusher.Client{a, b} {
		c.Ask(pusher.Subscribe("private-x", testApp.sign(c.ID+":private-x")))
		c.Ask(pusher.Subscribe("private-encrypted-x", testApp.sign(c.ID+":private-encrypted-x")))
		c.Join("x")
	}
	say := func(channel, data string) string {
		return `{"event":"client-typing","channel":"` + channel + `","data":` + data + `}`
	}
	a.Send(say("private-x", `{"who":"ada"}`))
	b.Expect("the other one", b.Next(), pusher.EventOf("client-typing", "private-x", `{"who":"ada"}`))
	told := func(c *pusher.Client, text, want string) {
		t.Helper()
		if e := c.Ask(text); e.Event != "pusher:error" || !strings.Contains(e.Data, want) {
			t.Errorf("%s: %+v", text, e)
		}
	}
	told(a, say("x", `1`), "private")
	told(a, say("private-encrypted-x", `1`), "private")
	told(a, say("private-y", `1`), "subscribed")
	told(a, say("private-x", `"`+strings.Repeat("x", 101)+`"`), "too large")
	a.Enter("presence-x", `{"user_id":"ada"}`)
	b.Enter("presence-x", `{"user_id":"bob"}`)
	a.Next() // bob
	b.Send(say("presence-x", `"hello"`))
	_, text, err := a.ReadMessage()
	if want := `{"event":"client-typing","channel":"presence-x","data":"hello","user_id":"bob"}`; string(text) !=
		want || err != nil {
		t.Errorf("%s %v, want %s", text, err, want)
	}
	for range 9 { // with the first one
		a.Send(say("private-x", `2`))
		b.Next()
	}
	told(a, say("private-x", `3`), `"code":4301`)
	spy.Advance(time.Second)
	a.Send(say("private-x", `4`))
	b.Expect("a second later", b.Next(), pusher.EventOf("client-typing", "private-x", `4`))

	mute := dial(t, addr, "/app/mute?protocol=7", nil)
	mute.Next()
	mute.Join("x")
	told(mute, say("x", `1`), "takes no client events")
}

// A cache channel gives its last event to who comes, for half an hour.
func TestCacheChannels(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	h, addr := newHub(t, Config{Clock: spy, Ping: time.Hour, MaxPendingBytes: 4000})
	c := connect(t, addr)
	join := func(channel string, want pusher.Event) {
		t.Helper()
		c.Expect(channel, c.Ask(pusher.Subscribe(channel, testApp.sign(c.ID+":"+channel))), pusher.Succeeded(channel))
		c.Expect("what is kept of "+channel, c.Next(), want)
		c.Send(`{"event":"pusher:unsubscribe","data":{"channel":"` + channel + `"}}`)
		c.Ask(`{"event":"pusher:ping"}`)
	}
	join("cache-x", pusher.EventOf("pusher:cache_miss", "cache-x", "{}"))
	must(t, publish(h, "cache-x", "1"))
	must(t, publish(h, "cache-x", "2"))
	join("cache-x", pusher.EventOf("e", "cache-x", "2"))
	for _, channel := range []string{"private-cache-x", "private-encrypted-cache-x"} {
		must(t, publish(h, channel, "3"))
		join(channel, pusher.EventOf("e", channel, "3"))
	}
	for i := range 5 { // 1000 bytes are kept
		must(t, publish(h, fmt.Sprint("cache-", i), "4"))
	}
	join("cache-4", pusher.EventOf("e", "cache-4", "4"))
	join("cache-x", pusher.EventOf("pusher:cache_miss", "cache-x", "{}"))
	for range 30 * 60 {
		spy.Advance(time.Second)
	}
	join("cache-4", pusher.EventOf("pusher:cache_miss", "cache-4", "{}"))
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
	a.Ask(pusher.Subscribe(channel, testApp.sign(a.ID+":"+channel)))
	a.Next()
	a.Send(`{"event":"client-x","channel":"` + channel + `","data":1}`)
	a.Ask(`{"event":"pusher:ping"}`)
	b.Ask(pusher.Subscribe(channel, testApp.sign(b.ID+":"+channel)))
	b.Expect("nothing", b.Next(), pusher.EventOf("pusher:cache_miss", channel, "{}"))
}

func TestSubscriptionCount(t *testing.T) {
	t.Parallel()
	spy := clock.NewSpy(time.Unix(1_700_000_000, 0))
	_, addr := newHub(t, Config{
		Clock: spy, Apps: []App{{ID: "shop", Key: "key", Secret: "secret", SubscriptionCount: true}},
	})
	a, b := connect(t, addr), connect(t, addr)
	a.Join("x")
	b.Join("x")
	counted := func(c *pusher.Client, n int) {
		t.Helper()
		spy.Advance(time.Second)
		c.Expect("the count", c.Next(), pusher.EventOf(
			"pusher_internal:subscription_count", "x", fmt.Sprintf(`{"subscription_count":%d}`, n),
		))
	}
	counted(a, 2)
	b.Next()
	b.Send(`{"event":"pusher:unsubscribe","data":{"channel":"x"}}`)
	b.Ask(`{"event":"pusher:ping"}`)
	counted(a, 1)
	spy.Advance(time.Second)
	a.Expect("no more", a.Ask(`{"event":"pusher:ping"}`), pusher.Event{Event: "pusher:pong", Data: "{}"})
}

func signIn(c *pusher.Client, data string) pusher.Event {
	c.T.Helper()
	return c.Ask(`{"event":"pusher:signin","data":{"auth":"` +
		testApp.sign(c.ID+"::user::"+data) + `","user_data":` + pusher.Quote(data) + `}}`)
}

// A user who has signed in has a channel of his own, is watched, and can be sent away.
func TestUsers(t *testing.T) {
	t.Parallel()
	h, addr := newHub(t, Config{})
	ada, bob, bob2 := connect(t, addr), connect(t, addr), connect(t, addr)
	const adaData = `{"id":"ada","user_info":{"x":1},"watchlist":["bob","bob","carl"]}`
	success := func(data string) pusher.Event {
		return pusher.Event{Event: "pusher:signin_success", Data: `{"user_data":` + pusher.Quote(data) + `}`}
	}
	watched := func(what, id string) pusher.Event {
		return pusher.Event{
			Event: "pusher_internal:watchlist_events",
			Data:  `{"events":[{"name":"` + what + `","user_ids":["` + id + `"]}]}`,
		}
	}
	ada.Expect("signing in", signIn(ada, adaData), success(adaData))
	ada.Expect("again", signIn(ada, adaData), success(adaData))
	bob.Expect("signing in", signIn(bob, `{"id":"bob","watchlist":["ada"]}`),
		success(`{"id":"bob","watchlist":["ada"]}`))
	bob.Expect("who is there", bob.Next(), watched("online", "ada"))
	ada.Expect("who comes", ada.Next(), watched("online", "bob"))
	signIn(bob2, `{"id":"bob"}`)

	const own = "#server-to-user-bob"
	bob.Expect("his channel", bob.Ask(pusher.Subscribe(own, "")), pusher.Succeeded(own))
	if e := ada.Ask(pusher.Subscribe(own, "")); e.Event != "pusher:subscription_error" {
		t.Errorf("%+v", e)
	}
	must(t, publish(h, own, "1"))
	bob.Expect("an event for him", bob.Next(), pusher.EventOf("e", own, "1"))

	// Without channel_data a presence channel takes who has signed in.
	e := ada.Ask(pusher.Subscribe("presence-a", testApp.sign(ada.ID+":presence-a")))
	if want := `{"presence":{"count":1,"ids":["ada"],"hash":{"ada":{"x":1}}}}`; e.Data != want {
		t.Errorf("%s, want %s", e.Data, want)
	}
	if n := h.Status().Channels; n != 2 {
		t.Errorf("%d channels, want 2", n)
	}
	h.terminate(h.apps["shop"], "bob")
	for _, c := range []*pusher.Client{bob, bob2} {
		if code := c.Closed(); code != 4009 {
			t.Error(code)
		}
		c.Close()
	}
	ada.Expect("who leaves", ada.Next(), watched("offline", "bob"))
	for _, data := range []string{`{"id":"eve"}`, `{"id":true}`, `{}`, ``} {
		c := ada
		if data != `{"id":"eve"}` { // who is not the one that has signed in
			c = connect(t, addr)
		}
		if e := signIn(c, data); !strings.Contains(e.Data, `"code":4009`) || c.Closed() != 4009 {
			t.Errorf("%s: %+v", data, e)
		}
		c.Close()
	}
	forged := connect(t, addr)
	forged.Send(`{"event":"pusher:signin","data":{"auth":"` +
		testApp.sign(ada.ID+`::user::{"id":"ada"}`) + `","user_data":"{\"id\":\"ada\"}"}}`)
	if code := forged.Closed(); code != 4009 {
		t.Error(code)
	}
	forged.Close()
	eventually(t, "nothing is left", func() bool {
		return h.Status() == Status{Messages: 1} && len(h.apps["shop"].channels) == 0
	})
}
