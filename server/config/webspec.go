package config

import "pogod/internal/link"

// Spec returns the keys that decide what a path leads to, as the front gets them. What tells of a request without
// serving it starts from the same.
func (w *Web) Spec() *link.WebSpec {
	return &link.WebSpec{
		Root: w.Root, Index: w.Index, Worker: w.Worker, IndexHTML: w.IndexHTML, Rules: w.RulesJSON(),
		ForwardedHost: w.ForwardedHost, HostHint: !w.HostChosen, OwnFiles: w.OwnFiles,
		Scripts: append([]string{}, w.Scripts...), // nil would allow all
	}
}
