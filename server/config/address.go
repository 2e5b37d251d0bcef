package config

import "pogod/internal/parse"

// address is a text that names one host, with or without a port.
func address(to *string, initial string, r rule[string]) field {
	return text(to, initial, r).after((*decoder).trimAddress)
}

// addresses is a list of texts that each name one host or network.
func addresses(to *[]string, example string, check func([]string) error) field {
	return texts(to, nil, example, check).after(func(d *decoder, key string, v *value) error {
		return v.each(func(item *value) error { return d.trimAddress("an entry of "+key, item) })
	})
}

// trimAddress leaves a value that is not a string to the field, which refuses it.
func (d *decoder) trimAddress(key string, v *value) error {
	if v.kind != kindString {
		return nil
	}

	one, err := parse.Address(v.text)
	if err != nil {
		return d.refuse(key, v, err)
	}
	v.text = one
	return nil
}
