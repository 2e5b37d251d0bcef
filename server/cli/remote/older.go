package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"pogod/internal/terminal"
	"pogod/server/api"
	"pogod/server/cli/console"
)

// Advice is what a command adds if its node is too old for it. Both parts have a default.
type Advice struct {
	Lack   string // follows "It", as in "has no dashboard"
	Remedy string
}

// ExplainOlder rewords an error whose cause is that the node is older than this pogod, which has that version. Where
// that may be the cause, it adds a hint. It returns any other error, and nil, as it is.
func ExplainOlder(ctx context.Context, node *Target, version string, advice Advice, err error) error {
	refusal, answered := errors.AsType[*Refusal](err)
	if !answered || refusal.lack == "" && refusal.Status != http.StatusBadRequest {
		return err
	}

	age := "seems older than this command (pogod " + version + ")"
	status, statusErr := Fetch(ctx, node, To(api.GetStatus).Expecting("build"))
	older, known := isOlder(status.Build, api.ReadBuild(version, false))
	if !known { // a node that lacks something is older, because the API only grows
		older = refusal.lack != ""
	}

	switch {
	case statusErr == nil && !older:
		return err
	case statusErr == nil:
		age = fmt.Sprintf("(pogod %s) is older than this command (pogod %s)",
			terminal.Line(status.Build.Version), version)
	case refusal.lack == "":
		return err
	case NotFound(statusErr) && strings.Trim(node.Path, "/") != "": // every release has a status: the URL is wrong
		return err
	}

	if refusal.lack == "" { // the node cannot tell a wrong value from a newer one
		return console.Reworded(fmt.Sprintf("%v. The node %s, and may not know such a value", err, age), err)
	}
	text := fmt.Sprintf("the node at %s %s. It %s: %s", node, age, cmp.Or(advice.Lack, refusal.lack),
		cmp.Or(advice.Remedy, "upgrade the node, and restart it with this version of pogod"))

	// What the command has put around the refusal stays, such as how many jobs it has changed.
	return console.Reworded(strings.Replace(err.Error(), refusal.Error(), text, 1), err)
}

// LacksParameter reports whether a node has refused a request because it does not know that parameter.
func LacksParameter(err error, name string) bool {
	refusal, answered := errors.AsType[*Refusal](err)
	return answered && strings.HasSuffix(refusal.lack, "parameter "+strconv.Quote(name))
}

var unknownName = regexp.MustCompile(`(?:^|: )unknown ((?:parameter|member|option) "\w+")`)

// lackIn says what a node does not know, going by its refusal. It returns "" if the node has understood the request.
// Released nodes have no code for this, so it matches their texts.
func lackIn(status int, detail string) string {
	says := func(text string) bool { return strings.HasPrefix(detail, text) }
	unknown := unknownName.FindStringSubmatch(detail)

	switch {
	case status == http.StatusMethodNotAllowed, status == http.StatusNotFound && says("there is nothing at this path"):
		return "does not know this request"
	case status != http.StatusBadRequest:
		return ""
	case unknown != nil:
		return "does not know the " + unknown[1]
	case says("the body must be empty or {}"):
		return "knows no options for this request"
	case says(`the body must be {"payload"`) && !strings.Contains(detail, "from_start"):
		return `does not know the member "from_start"`
	}
	return ""
}

// isOlder compares the feature levels, and then the versions. Two versions may have no known order, as with "dev".
func isOlder(node, own api.Build) (older, known bool) {
	if node.Formats.FeatureLevel != own.Formats.FeatureLevel {
		return node.Formats.FeatureLevel < own.Formats.FeatureLevel, true
	}

	theirs, ours := versionNumbers(node.Version), versionNumbers(own.Version)
	if theirs == nil || ours == nil {
		return false, node.Version == own.Version
	}
	return slices.Compare(theirs, ours) < 0, true
}

// versionForm matches a release, and the time of a later commit, as scripts/version.sh writes them.
var versionForm = regexp.MustCompile(`^(\d+)\.(\d+)(?:\.(\d+))?(?:$|\+(\d+))`)

// versionNumbers returns nil for a version of another form.
func versionNumbers(version string) (numbers []int64) {
	parts := versionForm.FindStringSubmatch(version)
	if parts == nil {
		return nil
	}

	for _, part := range parts[1:] {
		n, _ := strconv.ParseInt(part, 10, 64) // a missing part is 0
		numbers = append(numbers, n)
	}
	return numbers
}
