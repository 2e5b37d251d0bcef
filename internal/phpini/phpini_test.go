package phpini

import "testing"

func TestCheck(t *testing.T) {
	t.Parallel()
	for _, setting := range [][2]string{
		{"a.b-c_d", "\r\n"},
		{"a[b]", ""},
		{"error_reporting", ""},
		{"error_reporting", "-1"},
		{"error_reporting", "Off"},
		{"error_reporting", " E_ALL & ~(E_NOTICE | 8192) "},
	} {
		if err := Check(setting[0], setting[1]); err != nil {
			t.Errorf("%q: %v", setting, err)
		}
	}

	for _, name := range []string{"", "a b", "a\nb", "a=b", "a;b", "a&b", `a"b`, "a$", "[PATH]", "a[", "On", "none"} {
		if Check(name, "1") == nil {
			t.Errorf("the name %q is accepted", name)
		}
	}
	for _, value := range []string{"E_ALL &", "E_ALL - E_NOTICE", "e_all", "(E_ALL", "1)|(2", "E_ALL E_NOTICE", "all"} {
		if Check("error_reporting", value) == nil {
			t.Errorf("error_reporting = %q is accepted", value)
		}
	}
	if Check("user_agent", "a\x00") == nil {
		t.Error("NUL is accepted")
	}
}
