// Package status joins what the subjects say of a running node: its status, its overview, its report, its metrics, and
// the one list of its problems, which it also logs. It decides whether the node is ready. It knows no subject.
//
// Set the exported fields of a type before its first use. From then on it is safe for concurrent use.
package status
