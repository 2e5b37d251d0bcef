package parse

import (
	"errors"
	"fmt"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"sync"
)

var (
	// With one digit after the zeros, octal and decimal agree.
	octalOrDecimal = regexp.MustCompile(`^[+-]?0[0_]*[1-9][\d_]+$`)
	paddedDigit    = regexp.MustCompile(`^([+-]?)0+(\d)$`)

	sizeForm = compileLater(`^\+?(\d+(?:_\d+)*(?:\.\d+)?|\.\d+)\s*(\pL*)$`)
	sizeUnit = regexp.MustCompile(`^(?:([kmgt])(?:i?b|i)?|b|bytes?|)$`)
)

// compileLater is for a pattern with \pL, whose tables would cost each start of pogod a collection of garbage.
func compileLater(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

const aboutZero = "a leading zero could mean octal: write the decimal number without it"

// Integer reads a whole number in the forms of TOML, such as "10", "1_000" or "0x1f". It refuses "010", which is
// eight to some programs and ten to others.
func Integer(text string) (int64, error) {
	const want = "an integer"
	digits := paddedDigit.ReplaceAllString(strings.TrimSpace(text), "$1$2")

	n, err := strconv.ParseInt(digits, 0, 64)
	switch {
	case octalOrDecimal.MatchString(digits):
		return 0, refuse(want, text, aboutZero)
	case errors.Is(err, strconv.ErrRange):
		return 0, refuse(want, text, "it has too many digits")
	case err != nil && strings.ContainsAny(digits, ",."):
		return 0, refuse(want, text, "write it without a point or a comma")
	case err != nil:
		return 0, refuse(want, text, "")
	}
	return n, nil
}

// Size reads a number of bytes, such as "4096", "1.5G", "10 MiB" or "128MB". As in php.ini and nginx, each unit is
// 1024 of the one before, so that M, MB and MiB are the same. A fraction of a byte is dropped.
func Size(text string) (int64, error) {
	const want = `a size, such as "512K", "10 MiB" or "1GB"`
	if commaInside.MatchString(text) {
		return 0, refuse(want, text, aboutComma)
	}
	form := sizeForm().FindStringSubmatch(strings.TrimSpace(text))
	if form == nil {
		return 0, refuse(want, text, "write one number that is not negative, and its unit")
	}

	number, unit := form[1], sizeUnit.FindStringSubmatch(strings.ToLower(form[2]))
	switch {
	case unit == nil:
		return 0, refuse(want, text, fmt.Sprintf("%.20q is not a unit: the units are B, K, M, G and T", form[2]))
	case octalOrDecimal.MatchString(number):
		return 0, refuse(want, text, aboutZero)
	case unit[1] == "" && strings.Contains(number, "."):
		return 0, refuse(want, text, "a number of bytes has no point")
	}

	power := map[string]int{"k": 10, "m": 20, "g": 30, "t": 40}[unit[1]]
	whole, fraction, _ := strings.Cut(strings.ReplaceAll(number, "_", ""), ".")
	n, _ := new(big.Int).SetString(whole+fraction, 10) // they are digits
	n.Lsh(n, uint(power)).Quo(n, new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(len(fraction))), nil))
	if !n.IsInt64() {
		return 0, refuse(want, text, "it is too large")
	}
	return n.Int64(), nil
}
