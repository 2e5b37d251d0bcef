package search_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pogod/internal/command"
	"pogod/queue"
	"pogod/queue/search"
)

func TestASearchSelectsTheJobsOfOneThing(t *testing.T) {
	t.Parallel()
	const order, ada = "order: 4711", "to: Ada@example.org"
	model := func(class, id string) string {
		return `a:1:{s:4:"what";O:17:"A\ModelIdentifier":2:` +
			fmt.Sprintf(`{s:5:"class";s:%d:"%s";s:2:"id";%s}}`, len(class), class, id)
	}
	const headers = `a:2:{s:2:"to";a:1:{i:0;O:47:"Symfony\Component\Mime\Header\MailboxListHeader":1:{s:9:"addresses";` +
		`a:1:{i:0;O:30:"Symfony\Component\Mime\Address":1:{s:7:"address";s:15:"ada@example.org";}}}}` +
		`s:7:"subject";a:1:{i:0;O:48:"Symfony\Component\Mime\Header\UnstructuredHeader":2:` +
		`{s:7:"charset";s:5:"utf-8";s:5:"value";s:14:"Welcome aboard";}}}`
	long := strings.Repeat("1,", 3000)

	for _, c := range []struct {
		words, tag, payload string
		wide, narrow        uint64
	}{
		{order, "order:4711", "", 1, 0},
		{order, `App\Models\Order:4711`, "", 1, 0},
		{order, "order:47110", "", 0, 0},
		{order, "order:4711-b", "", 0, 0},
		{order, `App\Models\PreOrder:4711`, "", 0, 0},
		{"date:202601", "date:20260102", "", 1, 1},
		{"order_item: 7", `App\OrderItem:7`, "", 1, 0},
		{`App\Order: 7`, `App\Order:7`, "", 1, 0},
		{`App\Order: 7`, `Old\Order:7`, "", 0, 0},

		{order, "", `{"a":{"Order":4711}}`, 1, 1},
		{order, "order:4711", `{"order":[` + long + `4711]}`, 1, 1},
		{"what: 4711", "", model(`App\Order`, "i:4711;"), 1, 1},
		{order, "", `{"order":{"total":5,"id":4711}}`, 1, 0},
		{order, "", `{"order":{"lines":[` + long + `1],"id":4711}}`, 1, 0},
		{order, "", `{"order":{"id":47110}}`, 0, 0},
		{order, "", `{"order":{"total":4711}}`, 0, 0},
		{order, "", `{"order":{"id":1,"user":{"id":4711}}}`, 0, 0},
		{order, "", `{"a":{"order_id":"4711"}}`, 1, 0},
		{order, "", `{"orderId":{"value":4711}}`, 1, 0},
		{order, "", `{"orderIds":[` + long + `"4711a",4711]}`, 1, 0},
		{order, "", `{"orderId":"4711abcd-0000","preorder_id":4711,"order_item_id":4711,"id":4711}`, 0, 0},
		{"val: 1", "", `{"valid":1}`, 0, 0},
		{order, "", model(`App\Order`, "i:4711;"), 1, 0},
		{order, "", model(`App\Order`, "a:2:{i:0;i:1;i:1;i:4711;}"), 1, 0},
		{order, "", model(`App\User`, "i:4711;"), 0, 0},

		{order + ", paid: true", "order:4711", `{"paid":true}`, 1, 0},
		{order + ", paid: true", "order:4711", `{"paid":false}`, 0, 0},
		{ada + ", subject: Welcome", "", headers, 1, 0},
		{"subject: utf-8", "", headers, 0, 0},
		{"from: ada@example.org", "", headers, 0, 0},
		{ada, "to:ada@example.org", "", 1, 0},
		{ada, "to:nada@example.org", "", 0, 0},
		{ada, "to:ada@example.org.uk", "", 0, 0},
		{"Ada@example.org", "to:ada@example.org", "", 1, 1},
	} {
		n := newSearchNode(t, queue.Definition{})
		n.add("mail", queue.IsFailed, c.payload, "boom", command.Options{Tags: strings.Fields(c.tag)})
		n.Commit()

		q := inState(queue.IsFailed)
		q.Words = c.words
		q.Narrow = true
		narrow, progress, narrowErr := n.Change(t.Context(), search.DeleteJobs, q, nil)
		n.Commit()
		q.Narrow = false
		rest, _, err := n.Change(t.Context(), search.DeleteJobs, q, nil)

		err = errors.Join(narrowErr, err)
		if err != nil || narrow.Count != c.narrow || rest.Count != c.wide-c.narrow || progress.LeftOut != rest.Count {
			t.Errorf("%q deletes %d, leaves out %d and then deletes %d with tag %q and payload %.90s: %v",
				c.words, narrow.Count, progress.LeftOut, rest.Count, c.tag, c.payload, err)
		}
	}
}
