package clock

import "os"

// BootID returns a text that is new at each boot of the machine.
func BootID() ([]byte, error) { return os.ReadFile("/proc/sys/kernel/random/boot_id") }
