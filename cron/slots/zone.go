package slots

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
	_ "time/tzdata" // the zones, where the machine has none
)

// zones caches each loaded *time.Location by name, because thousands of schedules share a few.
var zones sync.Map

func parseZone(name string) (*time.Location, error) {
	if zone, ok := zones.Load(name); ok {
		return zone.(*time.Location), nil
	}

	zone, err := time.LoadLocation(name) // UTC for ""
	if err == nil && name != "Local" {
		zones.Store(name, zone)
		return zone, nil
	}
	return nil, ZoneError(name)
}

func isZone(name string) bool {
	_, err := parseZone(name)
	return err == nil && name != ""
}

// ZoneError is the name of a time zone that this machine does not know.
type ZoneError string

func (e ZoneError) Error() string {
	var hint string
	if offsetForm.MatchString(string(e)) {
		hint = ": name a place that has this offset"
	}
	return fmt.Sprintf(`must be the name of a time zone, such as "Europe/Lisbon" or "UTC", not %q%s`, string(e), hint)
}

var (
	// offsetForm includes UTC+2, which is east of Greenwich for most people and west of it in the variable TZ.
	offsetForm = regexp.MustCompile(`(?i)^(UTC|GMT)? ?[-+]\d`)
	wholeHours = regexp.MustCompile(`^([-+]\d\d)(?::?00)?$`)
	zoneWord   = regexp.MustCompile(`[^-/_]+[-/_]?`)

	// innerCapitals has the words of zone names that are neither in one case nor only capitalised.
	innerCapitals = strings.NewReplacer("Mcmurdo", "McMurdo", "Dumontdurville", "DumontDUrville",
		"Comodrivadavia", "ComodRivadavia", "Denoronha", "DeNoronha", "Bajanorte", "BajaNorte", "Bajasur", "BajaSur",
		"Easterisland", "EasterIsland")
)

// readZone returns the name that the zone data has for a name in any letter case, or for an offset of whole hours such
// as +02:00. It returns the text itself if there is none.
func readZone(text string) string {
	if text == "" || isZone(text) {
		return text
	}

	name := strings.Join(strings.Fields(text), "_")
	guesses := letterCases(name)
	if m := wholeHours.FindStringSubmatch(name); m != nil {
		hours, _ := strconv.Atoi(m[1])
		guesses = []string{fmt.Sprintf("Etc/GMT%+d", -hours)} // these names have the opposite sign
	} else if strings.EqualFold(name, "Z") {
		return "UTC"
	}

	for _, guess := range guesses {
		if isZone(guess) {
			return guess
		}
	}
	return text
}

// letterCases returns a name with each word capitalised, in upper case or in lower case: at most 243 names.
func letterCases(name string) []string {
	const mostWords = 5
	parts := zoneWord.FindAllString(strings.ToLower(name), mostWords+1)
	if len(parts) > mostWords || !strings.EqualFold(strings.Join(parts, ""), name) {
		return nil
	}

	all := []string{""}
	for _, word := range parts {
		var longer []string
		for _, head := range all {
			longer = append(longer, head+capitalised(word), head+strings.ToUpper(word), head+word)
		}
		all = longer
	}
	return all
}

func capitalised(word string) string {
	return innerCapitals.Replace(strings.ToUpper(word[:1]) + word[1:])
}
