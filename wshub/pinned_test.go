package wshub

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"pogod/internal/pinned"
)

// The API has no table of routes. So the router is asked for paths made of the words in its file, and each handler is
// listed with the shortest paths that reach it.
func TestPinnedRoutes(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile("api.go")
	if err != nil {
		t.Fatal(err)
	}
	var words, named, nested []string
	for _, m := range regexp.MustCompile(`"/?(\w+)"`).FindAllStringSubmatch(string(source), -1) {
		words, named = append(words, m[1]), append(named, m[1]+"/{name}")
	}
	for _, path := range named {
		for _, word := range words {
			nested = append(nested, path+"/"+word)
		}
	}

	var routes []string
	var reached []uintptr
	for _, paths := range [][]string{words, named, nested} {
		shorter := reached
		for _, path := range paths {
			do, method, _ := (&LiveApp{}).route(path)
			if handler := reflect.ValueOf(do).Pointer(); do != nil && !slices.Contains(shorter, handler) {
				reached = append(reached, handler)
				routes = append(routes, method+" "+apiPrefix+"{id}/"+path)
			}
		}
	}
	pinned.Offered.Check(t, "hub-route", routes)
}
