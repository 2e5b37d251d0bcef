package web

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestWhichNamesHaveAHash(t *testing.T) {
	t.Parallel()
	for name := range strings.FieldsSeq(`app-BvRk9kiK.js index-DiwrgTda.css app-l0sNRNKZ.js app-C_x-9QzT.js.map
		Login-D8b4DHJx.js react-CHdo91hT.svg app-4ed993c7.js app.4f3a9c1e.css logo.3eed42aa.png 143.8a1c0de5.js
		main.0f3c9d1e7b2a4c6d8e5f.bundle.js 31d6cfe0d16ae931b73c.woff2 chunk-5JQ7XK2M.js chunk-WXRTKQPZ.js`) {
		if !hasHash(name) {
			t.Errorf("%s has a hash", name)
		}
	}
	for name := range strings.FieldsSeq(`app.js manifest.json entrypoints.json app-settings.js app-Settings.js
		app.polyfill.js page-UserList.js Inter-SemiBold.woff2 Roboto-Bold-700.woff2 Lato-Regular2.ttf Checkout.js
		logo-20240101.png icon-1024x768.png icon-1024X768.png jquery-3.7.1.min.js app-en-US-v2.js app-HTMLView.js
		my-PdfTools.js app-MyApp-v2.js photo-IMG_1234.jpg app-DOWNLOAD.js app-facade01.js vendors~app.js 143.js
		app-Graphics.js app-OAuth2Ui.js Font-Oblique1.otf app-Schedule.js app-Products.js app-Analysis.js
		app-Lightbox.js app-Workflow.js app-Subjects.js app-Switcher.js app-Checkbox.js app-Currency.js
		app-Accounts.js app-Partners.js app-Exchange.js app-Strength.js app-Firmware.js app-Keyboard.js
		app-Software.js app-Feedback.js app-Networks.js app-Snapshot.js app-Projects.js app-Webhooks.js
		app-Overview.js app-Tracking.js app-Behavior.js app-Bookmark.js app-Vehicles.js app-Homework.js`) {
		if hasHash(name) {
			t.Errorf("%s has no hash", name)
		}
	}
}

func TestFewHashesAreTakenForWords(t *testing.T) {
	t.Parallel()
	const capitals, tries = "ABCDEFGHIJKLMNOPQRSTUVWXYZ", 2000
	random := rand.New(rand.NewPCG(1, 2))
	for _, alphabet := range []string{
		"0123456789abcdef", capitals + "234567", capitals + strings.ToLower(capitals) + "0123456789-_",
	} {
		missed := 0
		for range tries {
			hash := make([]byte, 8)
			for i := range hash {
				hash[i] = alphabet[random.IntN(len(alphabet))]
			}
			if !hasHash("app-" + string(hash) + ".js") {
				missed++
			}
		}
		if missed > tries/20 {
			t.Errorf("%d of %d in %s", missed, tries, alphabet)
		}
	}
}
