// Manual writes the man pages of pogod into the directory that its argument names.
package main

import (
	"log"
	"os"
	"path/filepath"

	"pogod/server/cli"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: manual DIRECTORY")
	}

	for name, page := range cli.Manual() {
		if err := os.WriteFile(filepath.Join(os.Args[1], name), []byte(page), 0o644); err != nil {
			log.Fatal(err)
		}
	}
}
