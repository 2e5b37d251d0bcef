package config

import (
	"regexp"
	"testing"

	"pogod/internal/pinned"
)

// A key that takes one of a few words is listed with each of them.
func TestPinned(t *testing.T) {
	t.Parallel()
	choice, word := regexp.MustCompile(`^("[\w-]+"(, | or |$))+$`), regexp.MustCompile(`"[\w-]+"`)

	var keys, variables []string
	for _, table := range schema() {
		for _, k := range table.keys {
			name := table.header + " " + k.name
			keys = append(keys, name)
			for _, value := range word.FindAllString(choice.FindString(k.bounds), -1) {
				keys = append(keys, name+" = "+value)
			}
			if variable := table.variable(k); variable != "" {
				variables = append(variables, variable)
			}
		}
	}

	for _, k := range SupervisorKeys() {
		keys = append(keys, SupervisorFile+" "+k.Table+" "+k.Name)
	}

	pinned.Offered.Check(t, "key", keys)
	pinned.Offered.Check(t, "key-variable", variables)
}
