package notices

import (
	"fmt"
	"strings"
	"time"
)

// Difference says that a node's state has differed from that of others.
type Difference struct {
	Node            string
	At              time.Time // when that was last found
	Problem, Advice string    // "" once it is over
}

// differenceIsNewsFor is how long a difference that is over is still told of. A repair may fit between two checks.
const differenceIsNewsFor = time.Minute

func differing(d Difference, now time.Time) finding {
	news := d.Problem != "" || now.Sub(d.At).Abs() < differenceIsNewsFor
	f := finding{topic: topic{StateDiffers, d.Node}, since: d.At, begins: news, lasts: news}
	f.text = func() string {
		if d.Problem == "" {
			return fmt.Sprintf("Node %s had a part in a difference between the nodes' states, which is over. "+
				`A node that was repaired keeps its old data file, which may have accepted jobs that the cluster lacks: `+
				`see "pogod doctor".`, quoted(d.Node))
		}
		return sentence(d.Problem) + " " + sentence(d.Advice)
	}
	return f
}

// sentence is for text that begins with an ASCII letter.
func sentence(text string) string { return strings.ToUpper(text[:1]) + text[1:] + "." }
