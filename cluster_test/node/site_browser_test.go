//go:build site

package node_test

import (
	"flag"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pogod/cluster_test/harness"
)

var siteRoot = flag.String("site", "", "test the manual's website in this `directory` (make site)")

func builtSite(t *testing.T) fs.FS {
	if *siteRoot == "" {
		t.Fatal("needs -site, which make test-site gives")
	}
	return os.DirFS(*siteRoot)
}

// sitePages returns the HTML of each page, by its path.
func sitePages(t *testing.T, site fs.FS) map[string]string {
	pages := map[string]string{}
	err := fs.WalkDir(site, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".html" || name == "404.html" {
			return err
		}
		text, err := fs.ReadFile(site, name)
		pages[name] = string(text)
		return err
	})
	if err != nil || len(pages) < 50 {
		t.Fatalf("%d pages, %v", len(pages), err)
	}
	return pages
}

// MkDocs reads Markdown by other rules than a git host, and does not check the anchors of links.
func TestSiteLinksLeadSomewhere(t *testing.T) {
	site := builtSite(t)
	pages := sitePages(t, site)
	link := regexp.MustCompile(`<(\w+) [^>]*?\b(?:href|src)="([^"]*)"`)

	for name, html := range pages {
		if strings.Contains(html, "```") {
			t.Errorf("%s has a block of code that MkDocs has not recognised", name)
		}

		for _, m := range link.FindAllStringSubmatch(html, -1) {
			element, url := m[1], m[2]
			if strings.Contains(url, "//") {
				if element != "a" {
					t.Errorf("%s loads %s", name, url)
				}
				continue
			}

			file, anchor, _ := strings.Cut(url, "#")
			target := name
			if file != "" {
				target = path.Join(path.Dir(name), file)
			}
			if info, err := fs.Stat(site, target); err != nil || info.IsDir() {
				t.Errorf("%s: %s leads to no file", name, url)
			} else if anchor != "" && !strings.Contains(pages[target], ` id="`+anchor+`"`) {
				t.Errorf("%s: %s leads to no heading", name, url)
			}
		}
	}
}

// The page that answers a question is among the first three that a search finds, and no PHP reference is the first.
var siteAnswers = map[string]string{
	"my job does not run":            "troubleshooting.html",
	"how do I go back to Redis":      "moving.html",
	"what does a restore lose":       "backups.html",
	"my job ran twice":               "troubleshooting.html",
	"How do I retry failed jobs?":    "finding-jobs.html",
	"docker":                         "container.html",
	"upgrade":                        "upgrading.html",
	"database transaction":           "outbox.html",
	"queue:restart":                  "deployments.html",
	"how do I respect an API limit?": "queue.html",
	"how do I use steps":             "laravel-steps.html",
	"progress bar":                   "export.html",
}

var phpReference = regexp.MustCompile(`^reference/(php|laravel|symfony)\.html`)

func TestSiteAnswersQuestions(t *testing.T) {
	server := httptest.NewServer(http.FileServerFS(builtSite(t)))
	defer server.Close()

	for name, base := range map[string]string{"served": server.URL, "from a disk": "file://" + *siteRoot} {
		t.Run(name, func(t *testing.T) {
			b := newBrowser(t, base+"/docs/index.html", 1400, 900)
			awaitSearch(b)
			for question, page := range siteAnswers {
				found := searchSite(b, question)
				if !slices.Contains(found[:min(3, len(found))], page) || phpReference.MatchString(found[0]) {
					t.Errorf("%q finds %v, and not %s", question, found, page)
				}
			}
			if found := searchSite(b, "HasWorkflow"); !slices.Contains(found, "reference/laravel.html") {
				t.Errorf("a trait's name finds %v, and not its reference", found)
			}

			var requests []string
			b.eval("performance.getEntriesByType('resource').map((entry) => entry.name)", &requests)
			for _, url := range requests {
				if !strings.HasPrefix(url, base) && !strings.HasPrefix(url, "blob:") {
					t.Errorf("the page has asked for %s", url)
				}
			}
			if len(b.errors) > 0 {
				t.Error(b.errors)
			}
		})
	}
}

// awaitSearch opens the search, and returns when that has read its index.
func awaitSearch(b *browser) {
	b.eval(`document.querySelector('.md-search__icon').click() ?? null`, new(any))
	harness.Eventually(b.t, "the search is ready", func() (ready bool) {
		b.eval(`document.querySelector('.md-search-result__meta').textContent.includes('Type to start')`, &ready)
		return ready
	})
}

// searchSite types a question, and returns the pages of its results, the best first.
func searchSite(b *browser, question string) (pages []string) {
	b.eval(fmt.Sprintf(`(() => {
		document.querySelector('.md-search-result__list').replaceChildren();
		const input = document.querySelector('.md-search__input');
		input.focus();
		input.value = %q;
		input.dispatchEvent(new KeyboardEvent('keyup'));
		return [];
	})()`, question), &pages)

	harness.Eventually(b.t, "results for "+question, func() bool {
		b.eval(`[...document.querySelectorAll('.md-search-result__item > a:first-child')]
			.map((link) => link.pathname.split('/docs/').pop())`, &pages)
		return len(pages) > 0
	})
	return pages
}
