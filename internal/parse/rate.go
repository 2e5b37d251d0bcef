package parse

import (
	"cmp"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// Pace is a rate in whole numbers. The zero Pace is no limit.
type Pace struct {
	Count uint64
	Per   time.Duration // whole seconds
	Burst uint64        // 0 if none was written
}

var rateForm = regexp.MustCompile(
	`^(\d{1,12}(?:_\d{3}){0,3}(?:\.\d{0,12})?|\.\d{1,12})(?:(?:\s*/|\s+per)\s*(\S.*?))??(?:[\s,]+burst\s+(\d{1,12}))?$`)

// Rate reads a count in a duration, such as "10/s", "100/5 mins", "0.5 per hour" or "100/m burst 20". A number alone
// counts per second. "", "0" and "none" are no limit. Unlike in a duration, M is always minutes.
//
// If the count or the seconds have a fraction, both are multiplied until they are whole: "0.5/s" is 1 in 2 seconds.
func Rate(text string) (Pace, error) {
	const want = `written like "10/s", "100/5 mins", "0.5/h" or "100/m burst 20"`
	lower := strings.ToLower(strings.TrimSpace(text))
	form := rateForm.FindStringSubmatch(lower)
	switch {
	case lower == "", lower == "0", lower == "none":
		return Pace{}, nil
	case commaInside.MatchString(lower):
		return Pace{}, refuse(want, text, aboutComma)
	case form == nil:
		return Pace{}, refuse(want, text, "")
	case strings.Contains(form[2], "burst"): // it would be taken for a part of the time
		return Pace{}, refuse(want, text, "end it with the word burst, a space and a whole number")
	}

	count, _ := new(big.Rat).SetString(strings.ReplaceAll(form[1], "_", "")) // they are digits
	per, why := period(cmp.Or(form[2], "s"))
	switch {
	case why != "":
		return Pace{}, refuse(want, text, why)
	case count.Sign() == 0 || per <= 0:
		return Pace{}, refuse(want, text, `the count and the time must be above 0, and "0" alone is no limit`)
	}

	pace, fits := inWholeNumbers(count, per)
	if !fits {
		return Pace{}, refuse(want, text, "it has too many digits")
	}
	pace.Burst, _ = strconv.ParseUint(cmp.Or(form[3], "0"), 10, 64) // they are digits
	return pace, nil
}

// period reads a duration whose first number may be left out if it is 1.
func period(text string) (d time.Duration, why string) {
	if strings.IndexFunc(text, unicode.IsLetter) == 0 {
		text = "1" + text
	}
	return duration(text)
}

// inWholeNumbers multiplies a count and a time by the least number that makes the count and the seconds whole.
func inWholeNumbers(count *big.Rat, per time.Duration) (p Pace, fits bool) {
	seconds := big.NewRat(int64(per), int64(time.Second))
	factor := new(big.Int).Mul(count.Denom(), seconds.Denom())
	factor.Quo(factor, new(big.Int).GCD(nil, nil, count.Denom(), seconds.Denom()))

	n := new(big.Rat).Mul(count, new(big.Rat).SetInt(factor)).Num()
	nanoseconds := new(big.Int).Mul(big.NewInt(int64(per)), factor)
	return Pace{Count: n.Uint64(), Per: time.Duration(nanoseconds.Int64())}, n.IsUint64() && nanoseconds.IsInt64()
}
