package parse

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// reads checks the texts that have a value, and those whose error must name a cause.
func reads[T comparable](t *testing.T, read func(string) (T, error), good map[string]T, bad map[string]string) {
	t.Helper()
	for text, want := range good {
		if got, err := read(text); err != nil || got != want {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
	for text, cause := range bad {
		got, err := read(text)
		if err == nil || !strings.HasPrefix(err.Error(), "must be ") || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q is %v, %v; want an error with %q", text, got, err, cause)
		}
	}
}

func TestDuration(t *testing.T) {
	t.Parallel()
	reads(t, Duration, map[string]time.Duration{
		"0": 0, "7d": 168 * time.Hour, "1h 30m": 90 * time.Minute, "1H30M": 90 * time.Minute, "5 min": 5 * time.Minute,
		" 90 s\r": 90 * time.Second, "1H": time.Hour, "1.5 Days": 36 * time.Hour, "2w1d": 360 * time.Hour,
		"250MS": 250 * time.Millisecond, "-1d": -24 * time.Hour, "5MIN": 5 * time.Minute, "010s": 10 * time.Second,
	}, map[string]string{
		"1M": "minutes or months", "1d 1M": "minutes or months", "1,5h": "comma", "90": "no unit", "1h30": "no unit",
		"1 month": "differ in length", "1y": "differ in length", "5x": `"x" is not a unit`, "": "with its unit",
		"01:30": "with its unit", "1h -5m": "with its unit", "1 000s": "no unit", "never": "with its unit",
		"200000d": "too long", "100000d 100000d": "too long", "99999999999999999999s": "too long",
	})
}

func TestDurationReadsWhatGoWrites(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		want := time.Duration(rapid.Int64Range(-1<<62, 1<<62).Draw(t, "nanoseconds"))
		loose := strings.NewReplacer("ms", " MS", "h", " Hours ", "m", " min ").Replace(want.String())
		for _, text := range []string{want.String(), loose} {
			if got, err := Duration(text); err != nil || got != want {
				t.Fatalf("%q is %v, %v", text, got, err)
			}
		}
	})
}

func TestSize(t *testing.T) {
	t.Parallel()
	reads(t, Size, map[string]int64{
		"0": 0, "4096": 4096, "1_000": 1000, "10 MiB": 10 << 20, "128MB": 128 << 20, "128mb": 128 << 20, "1M": 1 << 20,
		"512Mi": 512 << 20, "1.5G": 3 << 29, "0.1k": 102, "2 TB": 2 << 40, "12 bytes": 12, " 7B ": 7, "08M": 8 << 20,
	}, map[string]string{
		"1,5G": "comma", "010M": "leading zero", "10 Mbit": `"Mbit" is not a unit`, "1.000": "no point",
		"-1": "not negative", "1G 512M": "one number", "": "one number", "9000000T": "too large",
	})
}

func TestInteger(t *testing.T) {
	t.Parallel()
	reads(t, Integer, map[string]int64{
		"0": 0, "10": 10, " -3 ": -3, "+4": 4, "1_000": 1000, "0x10": 16, "007": 7, "09": 9, "00": 0,
	}, map[string]string{
		"010": "leading zero", "-0019": "leading zero", "0_10": "leading zero", "1,000": "comma", "1.5": "point",
		"two": `not "two"`, "": `not ""`, "99999999999999999999": "too many digits",
	})
}

func TestBool(t *testing.T) {
	t.Parallel()
	reads(t, Bool, map[string]bool{
		"1": true, "True": true, "yes": true, "ON": true, "T": true,
		"0": false, "FALSE": false, "No": false, "off ": false,
	}, map[string]string{"": "true or false", "2": "true or false", "maybe": "true or false"})
}

func TestTime(t *testing.T) {
	t.Parallel()
	inTokyo := func(text string) (string, error) {
		m, err := Time(text)
		return m.In(time.FixedZone("", 9*3600)).UTC().Format(time.RFC3339Nano), err
	}
	reads(t, inTokyo, map[string]string{
		"2026-03-01": "2026-02-28T15:00:00Z", "2026/3/1 9:30": "2026-03-01T00:30:00Z",
		"2026-03-01t09:30:05z": "2026-03-01T09:30:05Z", "2026-03-01 09:30 UTC": "2026-03-01T09:30:00Z",
		"2026-03-01T09:30:00.25+02:00": "2026-03-01T07:30:00.25Z", "2026-03-01 09:30:00 -0130": "2026-03-01T11:00:00Z",
	}, map[string]string{
		"01/02/2026": "order of day and month", "1.2.26": "order of day and month", "2026-02-30": "no such day",
		"2026-03-01 25:00": "no such day or time", "2026-03-01 09:30 CST": "offset", "soon": `not "soon"`,
	})
}

func TestNearest(t *testing.T) {
	t.Parallel()
	names := []string{
		"pause", "push", "ls", "restore", "read", "warn", "production", "skip", "min_free_bytes", "memory_limit",
		"max_attempts", "max_failed", "command", "disabled", "log_level", "log_format",
	}
	for text, want := range map[string]string{
		"puase": "pause", "warning": "warn", "prod": "production", "prodcuton": "production", "memory": "memory_limit",
		"Max-Atempts": "max_attempts", "maxattempt": "max_attempts", "lst": "ls",

		"unpause": "", "pull": "", "rm": "", "restart": "", "readwrite": "", "noskip": "", "preproduction": "",
		"max_free_bytes": "", "command_timeout": "", "enabled": "", "max": "", "log": "", "": "",
	} {
		if got := Nearest(text, names); got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}
