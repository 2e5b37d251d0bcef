package api

const (
	// CallHeader numbers a call of a Numbered route: "CLIENT NUMBER", and for a repeat "CLIENT NUMBER AGE".
	CallHeader = "Pogod-Call"

	// RepeatPrefix begins the path of a repeat, in place of PlainPrefix. A node that knows no numbers would overlook a
	// header, and make the change again.
	RepeatPrefix = v1 + "/repeat/"
	// PlainPrefix begins the paths of the API.
	PlainPrefix = v1 + "/"
)
