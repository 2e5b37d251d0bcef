package hosts

import (
	"os"
	"slices"
	"strings"
)

// PackageSettings are the variables with which an application sets up pogod's PHP packages. They must mean the same in
// the node's children as in any other PHP of that application.
var PackageSettings = []string{
	"POGOD_AFTER_COMMIT",
	"POGOD_CACHE_VALUES",
	"POGOD_DEFAULT_QUEUE",
	"POGOD_JOB_LOG",
	"POGOD_OUTBOX",
	"POGOD_OUTBOX_FALLBACK",
	"POGOD_OUTBOX_STRICT",
	"POGOD_QUEUES",
	"POGOD_REPLACES",
	"POGOD_WORKER_NAME",
	"POGOD_WORK_AHEAD",
}

// Environment returns this process's variables for a child. Of those that begin with POGOD_, it has only
// PackageSettings. The others may hold the node's secrets, or lead the child to another node.
func Environment() []string {
	return slices.DeleteFunc(os.Environ(), func(variable string) bool {
		name, value, _ := strings.Cut(variable, "=")
		if slices.Contains(PackageSettings, name) {
			return value == "" // it counts as not set, and so must not hide a value in .env
		}
		return strings.HasPrefix(name, "POGOD_")
	})
}
