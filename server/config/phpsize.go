package config

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"pogod/internal/parse"
)

// PHP reads only the last letter of a size as its unit, so that "128MB" is 128 bytes to it. This file rewrites
// sizes and durations into PHP's form.

// leastMemory is PHP's first allocation. PHP ignores a memory_limit below it.
const leastMemory = 2 << 20

var (
	// sizeSettings are the settings of php.ini that are sizes, other than memory_limit.
	sizeSettings = []string{
		"post_max_size", "upload_max_filesize", "realpath_cache_size", "output_buffering", "fiber.stack_size",
		"opcache.jit_buffer_size", "apc.shm_size",
	}

	// secondSettings are the settings of php.ini that are seconds. PHP reads "5m" as 5.
	secondSettings = []string{
		"max_execution_time", "max_input_time", "default_socket_timeout", "session.gc_maxlifetime",
		"session.cookie_lifetime", "realpath_cache_ttl", "opcache.revalidate_freq",
	}

	withTimeUnit  = regexp.MustCompile(`^\s*\d[\d.,]*\s*[A-WYZa-wyz]`) // not hexadecimal
	inPHPForm     = regexp.MustCompile(`^(0|[1-9]\d*)[KMGkmg]?$`)
	numberAndWord = regexp.MustCompile(`^\s*\d[\d.,]*\s*[A-Za-z]*\s*$`) // not a constant, an expression or hexadecimal
)

// phpSize returns a size as PHP reads it, and its bytes.
func phpSize(text string) (string, int64, error) {
	bytes, err := parse.Size(text)
	if err != nil || inPHPForm.MatchString(text) {
		return text, bytes, err
	}

	n, unit := bytes, ""
	for _, larger := range []string{"K", "M", "G"} {
		if n == 0 || n%1024 != 0 {
			break
		}
		n, unit = n/1024, larger
	}
	return strconv.FormatInt(n, 10) + unit, bytes, nil
}

// memoryLimit returns a memory_limit as PHP reads it.
func memoryLimit(text string) (string, error) {
	if strings.TrimSpace(text) == "-1" {
		return "-1", nil
	}

	const least = `must be at least "2M", the least that PHP runs with, or -1 for no limit, not %s`
	limit, bytes, err := phpSize(text)
	switch {
	case err != nil:
		return "", fmt.Errorf("%w; -1 means no limit", err)
	case bytes >= leastMemory:
		return limit, nil
	case bytes >= 2 && bytes <= 1<<16 && strings.TrimSpace(text) == strconv.FormatInt(bytes, 10):
		return "", fmt.Errorf(least+`: a number without a unit is bytes; for megabytes, write "%dM"`, limit, bytes)
	}
	return "", fmt.Errorf(least, strconv.Quote(text))
}

// phpSeconds returns a duration as PHP reads it.
func phpSeconds(text string) (string, error) {
	d, err := parse.Duration(text)
	if err == nil && d%time.Second != 0 {
		err = fmt.Errorf("must be whole seconds, not %q", text)
	}
	return strconv.FormatInt(int64(d/time.Second), 10), err
}

// iniSize returns the value of a setting of php.ini. It changes only a size or a duration that PHP would misread.
func iniSize(name, text string) (_ string, err error) {
	switch {
	case slices.Contains(secondSettings, name) && withTimeUnit.MatchString(text):
		return phpSeconds(text)
	case !numberAndWord.MatchString(text):
	case name == "memory_limit":
		return memoryLimit(text)
	case slices.Contains(sizeSettings, name):
		text, _, err = phpSize(text)
	}
	return text, err
}

// plainText returns the text of a value. It writes an integer in decimal, since PHP does not know all of TOML's forms.
func (v *value) plainText() string {
	if n, err := parse.Integer(v.text); v.kind == kindInteger && err == nil {
		return strconv.FormatInt(n, 10)
	}
	return v.text
}
