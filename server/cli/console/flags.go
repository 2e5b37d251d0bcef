package console

import (
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/spf13/pflag"

	"pogod/internal/parse"
	"pogod/server/api"
)

// TypedFlag is a flag whose text is rewritten into the one form that its value reads. Errors begin with a verb.
type TypedFlag struct {
	pflag.Value
	Rewrite func(string) (string, error)
}

// Set implements pflag.Value.
func (f TypedFlag) Set(text string) error {
	text, err := f.Rewrite(text)
	if err != nil {
		return err
	}
	return f.Value.Set(text)
}

// OnceFlag is a flag that must not be empty or repeated. Otherwise an empty variable in a script would
// select all jobs.
type OnceFlag string

// String implements pflag.Value.
func (o *OnceFlag) String() string { return string(*o) }

// Type implements pflag.Value.
func (o *OnceFlag) Type() string { return "string" }

// Set implements pflag.Value.
func (o *OnceFlag) Set(text string) error {
	if text == "" || *o != "" && *o != OnceFlag(text) {
		return errors.New("must not be empty, and must be given only once")
	}
	*o = OnceFlag(text)
	return nil
}

// SinceFlag is "reload", an age or a time. A time without a zone is in that of this machine.
type SinceFlag struct{ *OnceFlag }

// Type implements pflag.Value.
func (s SinceFlag) Type() string { return "time" }

// Set implements pflag.Value.
func (s SinceFlag) Set(text string) error {
	var past BeforeFlag
	switch err := past.Set(text); {
	case err != nil:
		return err
	case past.At.IsZero() && past.Reload == "":
		return s.OnceFlag.Set(past.Age.String())
	}
	return s.OnceFlag.Set(past.String())
}

// BeforeFlag is an age, an instant, or a reload. A time without a zone is in that of this machine.
type BeforeFlag struct {
	Age    time.Duration
	At     time.Time
	Reload string // an api.ReloadWord
}

// After returns the filter that chooses the same jobs when some time has passed.
func (b BeforeFlag) After(passed time.Duration) BeforeFlag {
	if b.Age > 0 {
		b.Age += passed
	}
	return b
}

// Type implements pflag.Value.
func (b *BeforeFlag) Type() string { return "time" }

// String returns the parameter for the node, or "" for no filter. An instant is sent as such, so that the time
// that the user takes to confirm does not move it.
func (b *BeforeFlag) String() string {
	switch {
	case b.Reload != "":
		return b.Reload
	case !b.At.IsZero():
		return b.At.UTC().Format(time.RFC3339Nano)
	case b.Age > 0:
		return strconv.FormatFloat(b.Age.Seconds(), 'f', 3, 64)
	}
	return ""
}

// Set implements pflag.Value.
func (b *BeforeFlag) Set(text string) error {
	if word := api.ReloadWord(text); word != "" {
		*b = BeforeFlag{Reload: word}
		return nil
	}
	if !parse.LooksLikeTime(text) {
		age, err := parse.Duration(text)
		*b = BeforeFlag{Age: age}
		if age < 0 {
			return errors.New("must not be negative")
		}
		return err
	}

	at, err := parse.Time(text)
	*b = BeforeFlag{At: at.In(time.Local)}
	if err == nil && (b.At.After(time.Now()) || b.At.Unix() <= 0) {
		return fmt.Errorf("must be in the last ten years, not %q", text)
	}
	return err
}
