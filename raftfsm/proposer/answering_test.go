package proposer_test

import (
	"context"
	"testing"
	"testing/synctest"

	"pogod/internal/command"
)

const many = 65 // twice as many are more than a batch waits for

// crowd starts two batches of many calls, and returns the second when the first is applied. The first answer waits for
// let. Each call then sends its place among all calls to answered.
func (b *proposerBench) crowd(let <-chan struct{}, answered chan<- int) *sent {
	start := func(from int) {
		for i := from; i < from+many; i++ {
			b.Start(context.Background(), &command.Command{Op: command.Push, Queue: "q"}, func(command.Result, error) {
				if i == 0 {
					<-let
				}
				answered <- i
			})
		}
	}

	x, _ := b.fill()
	start(0)
	x.applied()
	x = b.batch()
	start(many)
	x.applied()
	return b.batch()
}

func TestTheNextBatchTravelsWhileManyAreAnsweredButItsAnswersWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		let, answered := make(chan struct{}), make(chan int, 2*many)
		newProposerBench(t).crowd(let, answered).applied()
		synctest.Wait()
		close(let)

		for want := range 2 * many {
			if got := <-answered; got != want {
				t.Errorf("call %d was answered in place of %d", got, want)
			}
		}
	})
}
