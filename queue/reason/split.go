package reason

import "strings"

// splitter reads a line from left to right, and parts its words from its values.
type splitter struct {
	line string
	at   int

	words  []byte
	values []value
	room   int // bytes of values that may still be kept

	valueFrom, valueTo int // where the last value is in the line, if a list may go on after it
	closingQuote       int // of the quoted text that is being read as words; 0: there is none
	context            context
}

func split(line string) Shape {
	s := splitter{line: line, words: make([]byte, 0, min(len(line), MaxLine)), room: MaxLine}
	for s.at < len(line) && len(s.words) < MaxLine {
		switch c := line[s.at]; {
		case c == '"' || c == '\'':
			s.quote()
		case isAlphanumeric(c):
			s.word()
		default:
			s.context.afterSign(c)
			s.keep(1)
		}
	}
	return Shape{string(s.words), s.values}
}

// keep takes the next n bytes as words, as far as there is room.
func (s *splitter) keep(n int) {
	room := max(MaxLine-len(s.words), 0)
	s.words = append(s.words, s.line[s.at:s.at+min(n, room)]...)
	s.at += n
}

// value takes the next n bytes as a value. A list such as "3, 4, 5" is one value, so that its length does not count.
func (s *splitter) value(n int) {
	between := s.line[s.valueTo:s.at]
	if s.valueTo > 0 && strings.Trim(between, ", ") == "" {
		last := s.values[len(s.values)-1]
		s.words = s.words[:last.at]
		s.values = s.values[:len(s.values)-1]
		s.room += len(last.text)
	} else {
		s.valueFrom = s.at
	}

	s.at += n
	s.valueTo = s.at
	s.context.afterValue()

	text := s.line[s.valueFrom:s.valueTo]
	if len(text) > s.room {
		text = ""
	}
	s.room -= len(text)
	s.values = append(s.values, value{len(s.words), text})
	s.words = append(s.words, 0)
}

// quote reads a quotation mark, and the value that it may begin.
func (s *splitter) quote() {
	isApostrophe := s.at > 0 && (isAlphanumeric(s.line[s.at-1]) || s.line[s.at-1] == '\\')
	if isApostrophe || (s.closingQuote > 0 && s.at <= s.closingQuote) {
		s.keep(1)
		return
	}

	text, closed := quoted(s.line[s.at:])
	s.keep(1)
	if !closed {
		return
	}

	end := s.at + len(text)
	isClass := strings.Contains(text, `\`)
	isMember := isName(text) && s.line[end] == '"' && strings.HasPrefix(s.line[end+1:], ":") && s.inJSON()
	if isClass || isMember || s.context.quotesCode(text) {
		s.closingQuote = end
		return
	}
	s.value(len(text))
	s.keep(1)
}

// inJSON reports whether the quotation mark that was just read stands where JSON has the name of a member.
func (s *splitter) inJSON() bool {
	before := strings.TrimRight(s.line[:s.at-1], " ")
	return strings.HasSuffix(before, "{") || strings.HasSuffix(before, ",")
}

// word reads what begins with a letter or a digit.
func (s *splitter) word() {
	rest := s.line[s.at:]
	word := rest[:span(rest, isAlphanumeric)]
	inClass := (s.at > 0 && s.line[s.at-1] == '\\') || strings.HasPrefix(rest[len(word):], `\`)

	if n := max(mailAddress(rest), uuid(rest), ipv6(rest)); n > 0 {
		s.value(n)
		return
	}
	if n := s.context.codeAt(rest); n > 0 {
		s.keep(n)
		s.context.afterCode()
		return
	}

	switch {
	case isDigit(word[0]):
		s.number(rest)
	case inClass:
		s.keep(len(word))
		s.context.afterWord(word)
	case isID(word) || isDayOrMonth(word) || s.context.endsPrefixedID(word):
		s.value(len(word))
	default:
		s.letters(rest)
	}
}

// number reads a number, a date or an IP address. A unit after it is a value too: 1 second is like 900 ms.
func (s *splitter) number(rest string) {
	n := numeral(rest)
	s.value(n)

	if unit := nextWord(rest[n:]); units[unit] {
		s.valueTo = 0
		s.keep(1)
		s.value(len(unit))
		s.valueTo = 0
	}
}

// letters reads an ordinary word, and what it introduces.
func (s *splitter) letters(rest string) {
	word := rest[:span(rest, isLetter)]
	rest = rest[len(word):]
	s.keep(len(word))
	s.context.afterWord(word)

	switch {
	case word == "SQL" && strings.HasPrefix(rest, ": "): // Laravel appends the statement, with its values unquoted
		s.keep(len(": "))
		s.value(len(s.line) - s.at)
	case word == "HTTP" && len(rest) > 1 && rest[0] == '/' && isDigit(rest[1]): // the status follows the version
		s.keep(1 + numeral(rest[1:]))
	case strings.HasPrefix(rest, "://"):
		s.keep(len("://"))
		s.url()
	}
}

// url reads what follows a URL's scheme. The name of the host tells one service from another, and the rest is a value.
func (s *splitter) url() {
	rest := s.line[s.at:]
	rest = rest[:span(rest, func(c byte) bool { return strings.IndexByte(" \t\"'`<>()[]", c) < 0 })]
	rest = strings.TrimRight(rest, ".,;:")

	host := rest[:span(rest, func(c byte) bool { return strings.IndexByte("/?#:", c) < 0 })]
	if strings.ContainsAny(host, "0123456789") {
		s.hostWithDigits(host)
	} else {
		s.keep(len(host))
	}

	s.valueTo = 0
	if len(rest) > len(host)+1 {
		s.keep(1)
		s.value(len(rest) - len(host) - 1)
	}
}

// hostWithDigits reads an IP address, or a name such as db-3.example.org.
func (s *splitter) hostWithDigits(host string) {
	for host != "" {
		n := span(host, func(c byte) bool { return !isDigit(c) })
		s.keep(n)
		host = host[n:]

		if digits := numeral(host); digits > 0 {
			s.value(digits)
			host = host[digits:]
		}
	}
}
