//go:build php && pages

package node_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

// difference is a row of the table in docs/php.md: something that pogod does in another way on purpose.
type difference struct {
	what, fpm, pogod string
	workerOnly       bool
}

// pageDifferences are all that stay, in the order of the document.
var pageDifferences = []*difference{
	needlessFlush, indexAnswers, namedServer, ownName, moreVariables,
	fewerHeaders, headerOrder, pragma, oddRequests, ownWords, namedDirectories, passedOn, ownCompression,
	oneScript, scriptStays,
}

var (
	needlessFlush = &difference{what: "`ob_flush()` without a buffer", fpm: "raises a notice", pogod: "does nothing"}
	indexAnswers  = &difference{
		what: "A path that pogod does not serve", fpm: "403, 404, 405 or a backup file", pogod: "`index` answers",
	}
	namedServer = &difference{
		what: "`SERVER_NAME`, `SERVER_PORT`", fpm: "the server's", pogod: "those of the request's `Host`",
	}
	ownName = &difference{
		what: "`PHP_SAPI`, `SERVER_SOFTWARE`, `FCGI_ROLE`", fpm: "name php-fpm and nginx",
		pogod: "name FrankenPHP, or are not set",
	}
	moreVariables = &difference{
		what: "Other variables of CGI and TLS", fpm: "not set", pogod: "set, often to `\"\"`",
	}
	fewerHeaders = &difference{
		what: "The headers `Proxy`, `Transfer-Encoding`", fpm: "reach the page", pogod: "are removed",
	}
	headerOrder = &difference{
		what: "The order of a request's headers", fpm: "follows the request", pogod: "is not kept",
	}
	pragma = &difference{
		what: "`Pragma: no-cache` in a request", fpm: "is passed on unchanged",
		pogod: "also sets `Cache-Control: no-cache`",
	}
	oddRequests = &difference{
		what: "Some unusual requests", fpm: "are refused with 400", pogod: "are accepted",
	}
	ownWords = &difference{
		what: "Error pages, reason phrases, `Server`, headers of files", fpm: "are nginx's own",
		pogod: "are pogod's own",
	}
	namedDirectories = &difference{
		what: "`X-Accel-Redirect`", fpm: "to any location", pogod: "only to `[web] accel_redirect`",
	}
	passedOn = &difference{
		what: "Other `X-Accel-` headers", fpm: "are removed", pogod: "are passed on, for a proxy",
	}
	ownCompression = &difference{
		what: "A range of a file, with gzip accepted", fpm: "the whole file, compressed", pogod: "the range",
	}
	oneScript = &difference{
		what: "Worker mode: scripts other than `index`", fpm: "run as usual", pogod: "do not run; the worker answers",
		workerOnly: true,
	}
	scriptStays = &difference{
		what: "Worker mode: the state of the script", fpm: "ends with the request", pogod: "stays for the next request",
		workerOnly: true,
	}
)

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

	_, section, _ := strings.Cut(string(harness.ReadFile(t, "../../docs/php.md")), "\n## What differs from php-fpm?\n")
	section, _, _ = strings.Cut(section, "\n## ")
	if !strings.Contains(section, table+"\n") {
		t.Errorf("docs/php.md must have this table under \"What differs from php-fpm?\":\n%s", table)
	}
}
