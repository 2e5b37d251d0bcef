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

		want := "first\npogod work: lines were dropped, because nobody has read them: 3\nlast\n"
		if got := string(<-read); got != want {
			t.Errorf("%q", got)
		}
	})
}
