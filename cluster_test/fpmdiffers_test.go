//go:build php

package cluster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// difference is a row of the table in docs/php.md: something that pogod does in another way on purpose.
type difference struct {
	what, fpm, pogod string
	workerOnly       bool
}

var (
	unbuffered = &difference{
		what: "A header after output", fpm: "works for the first 4096 bytes", pogod: `"headers already sent"`,
	}
	realTime     = &difference{what: "Time limits", fpm: "count CPU time", pogod: "count real time"}
	userINI      = &difference{what: "`.user.ini`", fpm: "is read", pogod: "is not read; use `[php] ini`"}
	indexAnswers = &difference{
		what: "A missing script, hidden file, backup, or directory without an index",
		fpm:  "404, 403 or the file", pogod: "`index` answers",
	}
	namedServer = &difference{
		what: "`SERVER_NAME`, `SERVER_PORT`", fpm: "from the configuration", pogod: "from the request's `Host`",
	}
	ownName = &difference{
		what: "`PHP_SAPI`, `SERVER_SOFTWARE`, `FCGI_ROLE`", fpm: "name php-fpm and nginx", pogod: "do not",
	}
	ownWords = &difference{
		what: "Error pages, reason phrases, `Server`, a file's `ETag`", fpm: "nginx's or the script's", pogod: "its own",
	}
	moreVariables  = &difference{what: "`PATH_TRANSLATED`", fpm: "not set", pogod: "set"}
	ownCompression = &difference{
		what: "A range of a file that could be compressed", fpm: "the whole file, compressed", pogod: "the range",
	}
	longHeads = &difference{what: "A request header over 8 KB", fpm: "400", pogod: "is accepted"}
	oneScript = &difference{
		what: "Worker mode: other scripts than `index`", fpm: "run", pogod: "the worker answers", workerOnly: true,
	}
	scriptStays = &difference{
		what: "Worker mode: the script and what it has set", fpm: "end with the request", pogod: "stay", workerOnly: true,
	}
)

// pageDifferences are all that stay, in the order of the document.
var pageDifferences = []*difference{
	unbuffered, realTime, userINI, indexAnswers, namedServer, ownName, moreVariables, ownWords,
	ownCompression, longHeads, oneScript, scriptStays,
}

// in reports whether there is a difference in that mode.
func (d *difference) in(mode string) bool { return d != nil && (!d.workerOnly || mode == workerMode) }

func pageCases() []pageCase {
	return slices.Concat(variableCases, headerCases, pathCases, inputCases, uploadCases, responseCases, stateCases,
		fileCases, compressionCases)
}

// TestFPMDifferencesAreDocumented holds the document's table, the list and the cases together.
func TestFPMDifferencesAreDocumented(t *testing.T) {
	t.Parallel()
	cases := pageCases()
	for _, c := range cases {
		if c.differs != nil && !slices.Contains(pageDifferences, c.differs) {
			t.Errorf("the difference of the case %q is not listed", c.name)
		}
	}

	table := "\n| What | nginx with php-fpm | pogod |\n|---|---|---|\n"
	for _, d := range pageDifferences {
		table += fmt.Sprintf("| %s | %s | %s |\n", d.what, d.fpm, d.pogod)
		if !slices.ContainsFunc(cases, func(c pageCase) bool { return c.differs == d }) {
			t.Errorf("no case shows %q", d.what)
		}
	}

	_, section, _ := strings.Cut(string(readFile(t, "../docs/php.md")), "\n## What differs from php-fpm?\n")
	section, _, _ = strings.Cut(section, "\n## ")
	if !strings.Contains(section, table+"\n") {
		t.Errorf("docs/php.md must have this table under \"What differs from php-fpm?\":\n%s", table)
	}
}
