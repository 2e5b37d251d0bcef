package config

import "pogod/queue"

// rate is a text that queue.ParseRate reads, or a number of jobs a second.
func rate(to *string) field {
	const like = `like "10/s", "5/10m" or "100/m burst 20"`
	return newField(to, "", "string", like, func(d *decoder, key string, v *value) error {
		if v.kind != kindString && v.kind != kindInteger {
			return d.wrong(key, v, "a string "+like)
		}
		r, err := queue.ParseRate(v.text)
		if err != nil {
			return d.doc.fault(v.at, "%s is not valid: %v", key, err)
		}
		*to = r.String()
		return nil
	})
}
