package survey

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"pogod/server/api"
	"pogod/server/cluster"
	"pogod/server/history"
	"pogod/server/web/traffic"
)

// PagesOfOthers asks the other members about their pages. *cluster.Questions implements it.
type PagesOfOthers interface {
	Pages(ctx context.Context, node string, question []byte) ([]byte, error)
}

// pagesWithin is how long a member has for an answer that may add up a week.
const pagesWithin = time.Second

// Pages asks all members about their pages.
type Pages struct {
	Members func() []api.Member
	Own     *history.Pages
	Others  PagesOfOthers // never called on a single node
}

// SurveyPages asks each member a question, and waits for a second at most.
func (p *Pages) SurveyPages(ctx context.Context, q traffic.Question) traffic.Survey {
	members := p.Members()
	survey := make(traffic.Survey, len(members))
	var asking sync.WaitGroup
	for i, m := range members {
		asking.Go(func() { // one for each member; ended by the time limit in ask
			survey[i].Node = cmp.Or(m.Name, m.ID)
			var err error
			if survey[i].Answer, err = p.ask(ctx, &m, q); err != nil {
				survey[i].Why = cluster.ReasonOf(err)
			}
		})
	}
	asking.Wait()
	return survey
}

func (p *Pages) ask(ctx context.Context, m *api.Member, q traffic.Question) (*traffic.Answer, error) {
	if m.Self {
		return p.Own.Answer(q), nil
	}

	within := pagesWithin
	if q.Form == traffic.InBrief { // the overview waits for it
		within = patienceWith(m)
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()

	encoded, err := p.Others.Pages(ctx, m.ID, q.Encode())
	if errors.Is(err, context.DeadlineExceeded) {
		return nil, fmt.Errorf("it has not answered within %s", within.Round(100*time.Millisecond))
	} else if err != nil {
		return nil, err
	}

	answer, err := traffic.DecodeAnswer(encoded)
	if err != nil {
		return nil, fmt.Errorf("its answer cannot be read: %w", err)
	}
	return answer, nil
}

// PagesWithin sums up the cluster's pages of that last time.
func (p *Pages) PagesWithin(ctx context.Context, last time.Duration) traffic.RecentPages {
	q := traffic.Question{Form: traffic.InBrief, Seconds: int64(last.Seconds())}
	return p.SurveyPages(ctx, q).Recent(q.Seconds)
}
