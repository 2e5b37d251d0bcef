package command

// Flags vary a command for locks or values. Feature levels do not tell them apart, so a further one needs a new field.
type Flags uint8

// The flags. Numbers are append-only.
const (
	IfAbsent Flags = 1  // SetValue: only if the key has no value
	IfEqual  Flags = 2  // only if the value, or the lock's owner, is Payload
	Limited  Flags = 4  // Increment: only if the sum is at most To
	Tied     Flags = 8  // Lock: it is freed when the batch's session ends; Once: a remote job makes the call
	Waits    Flags = 16 // Lock: the caller waits if it is held

	allFlags = 2*Waits - 1
)

// Has reports whether a flag is set.
func (f Flags) Has(flag Flags) bool { return f&flag != 0 }

// WaitsAfter reports whether the command's caller goes on waiting after that result, and tries again.
func (c *Command) WaitsAfter(r Result) bool {
	return c.Op == Lock && c.Flags.Has(Waits) && r.Code == Unmet
}
