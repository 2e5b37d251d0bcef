package api

const (
	// AttachedParameter in the header Accept asks for an answer in the form of package attached.
	AttachedParameter = "payloads=attached"
	// AttachedType names that form. A body is read the same without the parameter, which a proxy may drop.
	AttachedType = "application/json; " + AttachedParameter

	// AttachFrom is the size in bytes of an answer's payloads from which they are attached. Less gains nothing.
	AttachFrom = 8 << 10
)
