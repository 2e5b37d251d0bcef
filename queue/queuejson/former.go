package queuejson

// formerStatus has the fields that earlier releases had in the JSON of a Status.
type formerStatus struct {
	// It counted the ready jobs that had shared a PHP process with a crash. Each job has a process
	// to itself, so there are none.
	Suspects uint64 `json:"suspects" schema:"optional, deprecated: true"`
}
