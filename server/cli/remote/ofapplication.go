package remote

import (
	"cmp"
	"crypto/tls"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"pogod/internal/certificate"
)

// Application is how an application's own processes reach their nodes.
type Application struct {
	URLs  []*url.URL
	Token string
	TLS   *tls.Config // nil: the system's defaults
}

// betweenURLs is as in PHP's client. A path may have commas and semicolons too.
var betweenURLs = regexp.MustCompile(`(?i)[\s,;]+(https?://)`)

// OfApplication reads the variables that PHP's client reads. Those of the environment come before those of files,
// whose paths may be relative to dir.
func OfApplication(dir string, ofFiles map[string]string) (app Application, err error) {
	value := func(name string) string { return strings.TrimSpace(lookUp(name, ofFiles, mostReferences)) }
	path := func(name string) string {
		if filepath.IsAbs(value(name)) {
			return value(name)
		}
		return filepath.Join(dir, value(name))
	}

	list := strings.Trim(value(urlEnv), " \t\r\n,;")
	for address := range strings.FieldsSeq(betweenURLs.ReplaceAllString(list, " $1")) {
		u, err := AdminURL(address)
		if err != nil {
			return app, fmt.Errorf("%s must have URLs such as %s, with commas between them", urlEnv, exampleAdmin)
		}
		app.URLs = append(app.URLs, u)
	}
	if len(app.URLs) == 0 {
		return app, errors.New(urlEnv + " is not set, neither in the environment nor in " + filepath.Join(dir, ".env") +
			`: "pogod init --remote" prints it, with ` + tokenEnv)
	}

	switch {
	case value(tokenEnv) != "":
		app.Token, err = token(value(tokenEnv), tokenEnv)
	case value(tokenFileEnv) != "":
		app.Token, err = tokenOf(path(tokenFileEnv), tokenFileEnv)
	}
	if err != nil || value(caEnv) == "" {
		return app, err
	}

	app.TLS = &tls.Config{MinVersion: tls.VersionTLS12}
	if app.TLS.RootCAs, err = certificate.Authorities(path(caEnv)); err != nil {
		return app, fmt.Errorf("%s: %w", caEnv, err)
	}
	return app, nil
}

// reference is a variable within a value of .env, which both frameworks replace.
var reference = regexp.MustCompile(`\$\{(\w+)(?::[-=]([^}]*))?\}`)

// mostReferences ends a circle of them.
const mostReferences = 5

func lookUp(name string, ofFiles map[string]string, references int) string {
	if value := os.Getenv(name); value != "" || references == 0 {
		return value
	}
	return reference.ReplaceAllStringFunc(ofFiles[name], func(text string) string {
		found := reference.FindStringSubmatch(text)
		return cmp.Or(lookUp(found[1], ofFiles, references-1), found[2])
	})
}
