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

	"github.com/spf13/cobra"

	"pogod/internal/certificate"
	"pogod/server/cli/dotenv"
)

// Application is how an application's own processes reach their nodes.
type Application struct {
	URLs  []*url.URL
	Token string
	TLS   *tls.Config // nil: the system's defaults
}

// betweenURLs is as in PHP's client. A path may have commas and semicolons too.
var betweenURLs = regexp.MustCompile(`(?i)[\s,;]+(https?://)`)

// OfApplication reads the variables that PHP's client reads. Their paths may be relative to dir.
func OfApplication(dir string, get func(name string) (string, error)) (app Application, err error) {
	values := map[string]string{}
	for _, name := range []string{urlEnv, tokenEnv, tokenFileEnv, caEnv} {
		if name == tokenFileEnv && values[tokenEnv] != "" {
			continue
		}
		if values[name], err = get(name); err != nil {
			return app, err
		}
		values[name] = strings.TrimSpace(values[name])
	}
	path := func(name string) string {
		if filepath.IsAbs(values[name]) {
			return values[name]
		}
		return filepath.Join(dir, values[name])
	}

	list := strings.Trim(values[urlEnv], " \t\r\n,;")
	for address := range strings.FieldsSeq(betweenURLs.ReplaceAllString(list, " $1")) {
		u, err := AdminURL(address)
		if err != nil {
			return app, fmt.Errorf("%s must have URLs such as %s, with commas between them", urlEnv, exampleAdmin)
		}
		app.URLs = append(app.URLs, u)
	}
	if given, ok := os.LookupEnv(urlEnv); ok && given == "" && list == "" {
		return app, errors.New(urlEnv + " is empty in the environment, which hides .env: remove it, or give it a value")
	} else if len(app.URLs) == 0 {
		return app, errors.New(urlEnv + " is not set, neither in the environment nor in " + filepath.Join(dir, ".env") +
			`: "pogod init --remote" prints it, with ` + tokenEnv)
	}

	switch {
	case values[tokenEnv] != "":
		app.Token, err = token(values[tokenEnv], tokenEnv)
	case values[tokenFileEnv] != "":
		app.Token, err = tokenOf(path(tokenFileEnv), tokenFileEnv)
	}
	if err != nil || values[caEnv] == "" {
		return app, err
	}

	app.TLS = &tls.Config{MinVersion: tls.VersionTLS12}
	if app.TLS.RootCAs, err = certificate.Authorities(path(caEnv)); err != nil {
		return app, fmt.Errorf("%s: %w", caEnv, err)
	}
	return app, nil
}

// TargetsOfApplication returns the nodes of the first of these applications that has a POGOD_URL, with its token. If
// none has, or if the user has chosen a node or a credential, it returns Target.
func (e *Endpoint) TargetsOfApplication(cmd *cobra.Command, dirs ...string) (all []*Target, err error) {
	isChosen := cmp.Or(e.admin, e.of.File, e.of.Data, e.ca, e.token, e.tokenFile, os.Getenv(AdminEnv)) != ""
	for _, dir := range dirs {
		variables := dotenv.Read(dir, "", dotenv.Environment())
		if urls, err := variables.Get(urlEnv); isChosen || urls == "" && err == nil {
			continue
		}

		app, err := OfApplication(dir, variables.Get)
		for _, u := range app.URLs {
			all = append(all, &Target{URL: u, token: app.Token, tls: app.TLS, direct: true})
		}
		return all, err
	}

	t, err := e.Target(cmd)
	return []*Target{t}, err
}
