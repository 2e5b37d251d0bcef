package config

import (
	"strings"
	"testing"
)

const inCluster = "[cluster]\nadvertise = \"n:1\"\n"

var (
	someSecret     = strings.Repeat("s3", 16)
	someCredential = "pogodw1.pool." + strings.Repeat("A", 64)
)

func TestNodeThatFormsItsClusterNeedsNoAdvertise(t *testing.T) {
	t.Parallel()
	for name, value := range map[string]string{"SECRET": someSecret + "\n", "CREDENTIAL": someCredential + "\r\n"} {
		env := map[string]string{"POGOD_CLUSTER_" + name: value}
		c := parsed(t, "[cluster]\nlisten = ':8083'\nbootstrap_expect = 3\n", env)
		if !c.Cluster.FormsItself() || len(c.Inert) > 0 {
			t.Errorf("%s: %+v, %q", name, c.Cluster, c.Inert)
		}
	}
}

func TestWrongSecretsAreNotRepeated(t *testing.T) {
	t.Parallel()
	for value, err := range map[string]error{
		"hunter2": checkClusterSecret("hunter2"), someCredential: checkClusterSecret(someCredential),
		someSecret: checkCredential(someSecret), someCredential[:40]: checkCredential(someCredential[:40]),
	} {
		if err == nil || strings.Contains(err.Error(), value) {
			t.Errorf("%s: %v", value, err)
		}
	}
}

func TestEmptySecretStartsNoSingleNode(t *testing.T) {
	t.Parallel()
	const file = "[cluster]\njoin = ['node1:8083']\n"
	for _, name := range []string{"POGOD_CLUSTER_SECRET", "POGOD_CLUSTER_CREDENTIAL"} {
		_, err := build(Options{Dir: "/srv/app", Env: vars{name: ""}.lookup}, &document{data: []byte(file)})
		if err == nil || !strings.Contains(err.Error(), name+" is empty") {
			t.Errorf("%s: %v", name, err)
		}
		parsed(t, "", vars{name: ""})
	}
	parsed(t, file, vars{"POGOD_CLUSTER_SECRET": someSecret, "POGOD_CLUSTER_CREDENTIAL": ""})
}
