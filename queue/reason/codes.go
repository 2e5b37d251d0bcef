package reason

import "strings"

// context is what stands before a place in a line. It tells a status or an error code from another number.
type context struct {
	word   string // the last word that is no filler; "": a value or a code came after it
	former string // the word before that one
	sign   byte   // the last sign since then, other than a space or a quotation mark; 0: none
	spaced bool   // a space has come since the word

	inList     bool // a value came last
	inCodes    bool // a code came last
	inSQLState bool // PDO has named a SQLSTATE, and the code of its driver is still to come
	inModel    bool // Laravel names a model, and its id is still to come
}

func set(words string) map[string]bool {
	all := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		all[word] = true
	}
	return all
}

var (
	// codeWords are followed by a code of any kind.
	codeWords = set("code status error err errno errcode errorcode statuscode exitcode sqlstate signal exit exited " +
		"http smtp ora")
	// otherCodes are codes that people are given.
	otherCodes = set("zip postal post area verification confirmation security coupon promo voucher discount product")
	// answerWords are followed by a status, unless the number counts something.
	answerWords = set("answered answers returned returns responded response replied reply got received resulted " +
		"said says gave")
	// idWords are followed by an id or an amount, even if it looks like a status.
	idWords = set("id ids order user customer account invoice job item product row record entry line php port " +
		"attempt tenant team post comment ticket payment subscription file page batch chunk offset position " +
		"index key shipment booking report document image video task project company contact cart sku after than " +
		"amount total limit size length")
	fillers = set("with was is a an in no nr number")

	units = set("ns us ms msec s sec secs second seconds millisecond milliseconds min mins minute minutes " +
		"h hour hours day days byte bytes B kB KB KiB MB MiB GB GiB")
	// notPlurals end in s, but a number before them counts nothing.
	notPlurals = set("is was has does as this errors responses")

	// statuses are the errors of HTTP and SMTP that are in use.
	statuses = set("400 401 402 403 404 405 406 407 408 409 410 411 412 413 414 415 416 417 418 419 421 422 423 " +
		"424 425 426 428 429 431 432 450 451 452 454 455 499 500 501 502 503 504 505 506 507 508 509 510 511 520 " +
		"521 522 523 524 525 526 529 530 534 535 538 541 550 551 552 553 554 555 556")
)

// has looks a word up in any case.
func has(words map[string]bool, word string) bool {
	var lower [16]byte
	if len(word) > len(lower) {
		return false
	}
	for i := range len(word) {
		lower[i] = word[i] | 0x20 // digits have this bit already
	}
	return words[string(lower[:len(word)])]
}

func (c *context) afterWord(word string) {
	if !has(fillers, word) {
		c.former = c.word
		c.word = word
		c.spaced = false
	}
	c.sign = 0
	c.inList, c.inCodes = false, false
	c.inSQLState = c.inSQLState || word == "SQLSTATE"
	c.inModel = c.inModel || word == "model"
}

func (c *context) afterSign(sign byte) {
	if sign == ' ' {
		c.spaced = true
	} else if sign != '\\' && sign != '`' {
		c.sign = sign
	}
}

func (c *context) afterValue() { *c = context{inList: true} }

func (c *context) afterCode() { *c = context{inCodes: true, inSQLState: c.word == "SQLSTATE"} }

// namesCode reports whether a word such as "errno" or "statusCode" has just been read.
func (c *context) namesCode() bool {
	if c.sign != 0 && strings.IndexByte(":=#([-_", c.sign) < 0 {
		return false
	}
	if strings.EqualFold(c.former, "code") && c.joinsWord() { // as in "code PAY-1001"
		return true
	}
	if strings.EqualFold(c.word, "code") {
		return !has(otherCodes, c.former)
	}
	if kind, found := strings.CutSuffix(c.word, "Code"); found {
		return !has(otherCodes, kind)
	}
	return has(codeWords, c.word) || strings.HasSuffix(c.word, "Status")
}

// joinsWord reports whether what comes next is a part of the last word, as in INV-404.
func (c *context) joinsWord() bool {
	return c.word != "" && !c.spaced && strings.IndexByte("-_.", c.sign) >= 0
}

// quotesCode reports whether a quoted text has a code, or is one such as "card_declined".
func (c *context) quotesCode(text string) bool {
	begins := text != "" && isAlphanumeric(text[0]) && c.codeAt(text) > 0
	return begins || (c.namesCode() && isName(text)) || holdsCode(text)
}

// holdsCode reports whether a quoted text is a message with a code. Most quoted texts are values, so only a word before
// the number, or a phrase after it, makes it one.
func holdsCode(text string) bool {
	var c context
	for rest := text[:min(len(text), MaxLine)]; rest != ""; {
		n := span(rest, isAlphanumeric)
		isNamed := c.namesCode() || has(answerWords, c.word) || isCapitalized(nextWord(rest[n:]))

		switch {
		case n > 0 && isNamed && c.codeAt(rest) > 0:
			return true
		case isDigit(rest[0]):
			c.afterValue()
		case n > 0:
			c.afterWord(rest[:n])
		case rest[0] != '"' && rest[0] != '\'':
			c.afterSign(rest[0])
		}
		rest = rest[max(n, 1):]
	}
	return false
}

// longestCode is the most digits of an error code, which are those of 32 bits. A longer number is an id.
const longestCode = 10

// codeAt returns the length of the code at the beginning of text, or 0.
func (c *context) codeAt(text string) int {
	word := text[:span(text, isAlphanumeric)]
	digits := span(word, isDigit)
	switch {
	case digits < len(word):
		return c.mixedCode(word)
	case c.inCodes && isEnhancedStatus(text[:numeral(text)]):
		return numeral(text)
	case digits > longestCode || units[nextWord(text[digits:])]:
		return 0
	}

	// A reply of SMTP with many lines begins as in 550-5.1.1.
	whole := text[:numeral(text)]
	if more, found := strings.CutPrefix(whole, word+"-"); whole != word && !(found && isEnhancedStatus(more)) {
		return 0
	}

	ofDriver := c.inSQLState && (c.sign == ':' || c.sign == '[')
	if c.namesCode() || ofDriver || c.isStatus(word, nextWord(text[digits:])) {
		return digits
	}
	return 0
}

// mixedCode is codeAt for a word with letters, such as 42S02, 0x80004005 or HTTP503.
func (c *context) mixedCode(word string) int {
	const longest = len("0x80004005")
	letters := span(word, isLetter)
	if letters == len(word) || len(word) > longest {
		return 0
	}

	digits := span(word, isDigit)
	isAmount := digits > 0 && units[word[digits:]]
	if (c.namesCode() && !isAmount) || has(codeWords, word[:letters]) {
		return len(word)
	}
	return 0
}

// isStatus decides on a number that no word calls a code. next is the word after it.
func (c *context) isStatus(number, next string) bool {
	isMember := (c.sign == ':' || c.sign == '=') && !c.spaced && has(idWords, c.word) // as in order=404
	switch {
	case isPlural(next) || isMember || c.sign == '/' || c.joinsWord():
		return false
	case has(answerWords, c.word):
		return (len(number) == 3 && number[0] <= '5') || (c.word == "returned" && len(number) <= longestResult)
	case statuses[number] && isCapitalized(next): // as in 402 Payment Required
		return true
	case c.sign == '#' || c.sign == '$' || (c.sign == ']' && c.inModel): // as in model [App\Order] 404
		return false
	case c.inList:
		return statuses[number] && c.sign != ','
	}

	// After a colon or a bracket, something new begins: "Could not charge the customer: 402".
	isID := has(idWords, c.word) && (c.sign == 0 || has(idMembers, c.word))
	return statuses[number] && !isID
}

// longestResult is the most digits of a number that is a code only because something has returned it.
const longestResult = 5

// isPlural reports whether a number before a word counts something.
func isPlural(word string) bool {
	isSingular := strings.HasSuffix(word, "ss") || strings.HasSuffix(word, "us") || notPlurals[word]
	return strings.HasSuffix(word, "s") && word == strings.ToLower(word) && !isSingular
}

func isCapitalized(word string) bool { return word != "" && word[0] >= 'A' && word[0] <= 'Z' }

// idMembers name an id also before a sign, as in "order_id: 404".
var idMembers = set("id ids php line port")

// isEnhancedStatus recognizes the statuses of RFC 3463, such as 5.1.1.
func isEnhancedStatus(text string) bool {
	const longest = len("5.123.123")
	return len(text) <= longest && strings.Count(text, ".") == 2 && text[1] == '.' && strings.Contains("245", text[:1])
}
