package dotenv_test

import (
	"errors"
	"os"
	"testing"

	"pogod/internal/textfile"
	"pogod/server/cli/dotenv"
)

func TestAFileThatIsNoTextIsAnErrorInEachEnvironment(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	err := errors.Join(
		os.MkdirAll(dir+"/bin/console", 0o700),
		os.WriteFile(dir+"/.env", []byte("T=usual\n"), 0o600),
		os.WriteFile(dir+"/.env.local", []byte("\xFF\xFET\x00=\x00a"), 0o600),
	)
	if err != nil {
		t.Fatal(err)
	}
	for _, environment := range []map[string]string{{}, {"APP_ENV": "prod"}} {
		if value, err := dotenv.Read(dir, "", environment).Get("T"); !errors.Is(err, textfile.ErrEncoding) {
			t.Errorf("with %v, it is %q: %v", environment, value, err)
		}
	}
}
