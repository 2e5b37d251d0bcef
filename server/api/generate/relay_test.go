package generate

import (
	"fmt"
	"strings"
	"testing"

	"pogod/internal/pinned"
	"pogod/server/api"
)

const relayedClass = `<?php

// %s

declare(strict_types=1);

namespace Pogod\Dashboard;

/**
 * Lists the routes that an application may pass on to the node.
 *
 * @internal
 */
final class Relayed
{
    /** Below /api/v1. ID is that of a job, and NAME is any other name. */
    public const PATHS = [
%s    ];
}
`

func TestReferenceOfTheRelay(t *testing.T) {
	t.Parallel()
	var rows strings.Builder
	for _, method := range []string{"GET", "POST", "DELETE"} {
		fmt.Fprintf(&rows, "        '%s' => [\n", method)
		for _, r := range api.Routes() {
			if r.Relayed && r.Method == method {
				path := strings.NewReplacer("/api/v1/", "", "{job}", "ID").Replace(r.Path)
				fmt.Fprintf(&rows, "            '%s',\n", inBraces.ReplaceAllString(path, "NAME"))
			}
		}
		rows.WriteString("        ],\n")
	}
	pinned.Generated(t, "php/src/Dashboard/Relayed.php", fmt.Sprintf(relayedClass, header, rows.String()))
}
