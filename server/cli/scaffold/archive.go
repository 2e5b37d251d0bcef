package scaffold

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha1"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
)

// archivesDir is where an application keeps its copy of pogod's Composer package.
const archivesDir = "pogod-packages"

// CopyArchive copies the archive of pogod/pogod from the directory archives into the application in app. It returns
// the path of the copy within the application, and Composer's repository for it as JSON.
//
// composer.lock names the archive's file. An installation loses that at its next upgrade, and other machines never had
// it. The repository has the type "package", because with the type "artifact" every machine needs PHP's zip extension.
func CopyArchive(archives, app string) (file string, repository []byte, err error) {
	if _, err := os.Stat(filepath.Join(app, "composer.json")); err != nil {
		return "", nil, fmt.Errorf("%w: run this in the directory of your application", err)
	}
	source, err := newestArchive(archives)
	if err != nil {
		return "", nil, err
	}
	archive, err := os.ReadFile(source)
	if err != nil {
		return "", nil, err
	}

	file = path.Join(archivesDir, filepath.Base(source))
	if repository, err = repositoryOf(archive, file); err != nil {
		return "", nil, fmt.Errorf("%s is no archive of pogod/pogod: %w", source, err)
	}

	if err := os.MkdirAll(filepath.Join(app, archivesDir), 0o777); err != nil {
		return "", nil, err
	}
	return file, repository, os.WriteFile(filepath.Join(app, file), archive, 0o666)
}

// newestArchive returns the archive that was written last. An installation over another may leave the older one.
func newestArchive(dir string) (string, error) {
	entries, _ := os.ReadDir(dir) // one that cannot be read has no archive
	var newest os.FileInfo
	for _, entry := range entries {
		isOurs, _ := path.Match("pogod-pogod-*.tar.gz", entry.Name()) // the pattern is right
		info, err := entry.Info()
		if err == nil && isOurs && (newest == nil || !info.ModTime().Before(newest.ModTime())) {
			newest = info
		}
	}
	if newest == nil {
		return "", fmt.Errorf("%s has no archive of pogod/pogod: install pogod again", dir)
	}
	return filepath.Join(dir, newest.Name()), nil
}

// repositoryOf describes an archive to Composer, which does not read its composer.json.
func repositoryOf(archive []byte, file string) ([]byte, error) {
	description, err := manifestOf(archive)
	if err != nil {
		return nil, err
	}
	for _, unused := range []string{"description", "suggest", "config"} {
		delete(description, unused)
	}

	// By the reference, Composer tells two builds of one version apart.
	sum := sha1.Sum(archive) // Composer knows no other checksum
	checksum := hex.EncodeToString(sum[:])
	description["dist"] = map[string]string{"type": "tar", "url": file, "shasum": checksum, "reference": checksum}

	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	err = encoder.Encode(map[string]any{"type": "package", "package": description})
	return text.Bytes(), err
}

// manifestOf returns the composer.json of an archive.
func manifestOf(archive []byte) (map[string]any, error) {
	unzipped, err := gzip.NewReader(bytes.NewReader(archive))
	if err != nil {
		return nil, err
	}

	for files := tar.NewReader(unzipped); ; {
		header, err := files.Next()
		if err != nil {
			return nil, fmt.Errorf("look for composer.json: %w", err)
		}
		if header.Name != "pogod/composer.json" {
			continue
		}

		var manifest map[string]any
		if err := json.NewDecoder(files).Decode(&manifest); err != nil {
			return nil, err
		}
		if manifest["version"] == nil {
			return nil, errors.New("its composer.json has no version")
		}
		return manifest, nil
	}
}
