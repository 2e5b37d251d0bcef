package deployment

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFollow(t *testing.T) {
	t.Parallel()
	const two, refused = "releases/1/app releases/2/app ", ""
	for name, c := range map[string]struct{ layout, dir, want string }{
		"a link of any name":        {two + "live>releases/1", "releases/1", "live"},
		"within the release":        {two + "live>releases/1", "releases/1/app", "live/app"},
		"names without a version":   {"blue green live>green", "green", "live"},
		"current among two":         {two + "current>releases/1 good>releases/1", "releases/1", "current"},
		"one of two is named":       {two + "live>releases/1 good>releases/1", "good/app", "good/app"},
		"a link to the whole":       {"disk/releases/1 disk/live>releases/1 www>disk", "www/releases/1", "disk/live"},
		"a plain directory":         {"shop blog", "shop", "shop"},
		"one with a version":        {"shop2 shop3", "shop2", "shop2"},
		"one that is not there yet": {"", "current", "current"},
		"the only release":          {"releases/1", "releases/1", "releases/1"},
		"no link":                   {two, "releases/1/app", refused},
		"a link to another release": {two + "live>releases/2", "releases/1", refused},
		"two links":                 {two + "live>releases/1 good>releases/1", "releases/1", refused},
		"only that of the last one": {two + "current>releases/2 previous>releases/1", "releases/1", refused},
		"only a link to them all":   {"disk/releases/1 disk/releases/2 www>disk", "www/releases/1", refused},
	} {
		top := RealPath(t.TempDir())
		for entry := range strings.FieldsSeq(c.layout) {
			var err error
			if link, to, isLink := strings.Cut(entry, ">"); isLink {
				err = os.Symlink(to, filepath.Join(top, link))
			} else {
				err = os.MkdirAll(filepath.Join(top, entry), 0o700)
			}
			if err != nil {
				t.Fatal(err)
			}
		}

		got, err := Follow(filepath.Join(top, c.dir))
		if strings.TrimPrefix(got, top+"/") != c.want || (err != nil) != (c.want == refused) {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
}
