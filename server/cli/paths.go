package cli

import (
	"net/url"
	"strings"

	"pogod/server/api"
)

func queuePath(name string, below ...string) string {
	path := api.ListQueues.Path
	for _, part := range append([]string{name}, below...) {
		part = url.PathEscape(part)
		if strings.Trim(part, ".") == "" { // "." and ".." are valid names, but special in a path
			part = strings.ReplaceAll(part, ".", "%2E")
		}
		path += "/" + part
	}
	return path
}

func schedulePath(name, what string) string {
	return api.ListSchedules.Path + strings.TrimPrefix(queuePath(name, what), api.ListQueues.Path)
}
