package work

import (
	"io"
	"testing"
	"testing/synctest"
	"time"
)

func TestAStalledReaderIsWaitedForOnceAndToldWhatItHasMissed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, writer := io.Pipe()
		o, began := newOutlet(writer), time.Now()
		for _, text := range []string{"first\n", "a\nb\n", "c\n"} {
			o.print(text)
		}
		if waited := time.Since(began); waited != stalledFrom {
			t.Errorf("it has waited for %s", waited)
		}

		read := make(chan []byte)
		go func() { all, _ := io.ReadAll(reader); read <- all }()
		synctest.Wait()
		o.print("last\n")
		synctest.Wait()
		o.flush()
		close(o.texts)
		writer.Close()

		want := "first\npogod work: lines were dropped, because they were not read in time: 3\nlast\n"
		if got := string(<-read); got != want {
			t.Errorf("%q", got)
		}
	})
}

// No further text may come, and the program does not wait for one that flush has begun.
func TestAReaderThatIsBackIsToldAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		reader, writer := io.Pipe()
		o := newOutlet(writer)
		defer close(o.texts)
		o.print("first\n")
		o.print("last\n")

		time.AfterFunc(time.Second, func() { writer.Close() })
		want := "first\npogod work: lines were dropped, because they were not read in time: 1\n"
		if got, _ := io.ReadAll(reader); string(got) != want {
			t.Errorf("%q", got)
		}
	})
}
