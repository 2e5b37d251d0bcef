package web

import (
	"cmp"
	"encoding/json"
	"fmt"
	"log/slog"

	"pogod/internal/link"
	"pogod/server/web/rules"
)

// RulesOf compiles the rules of a spec. It returns nil if there are none.
func RulesOf(spec *link.WebSpec) (*rules.Set, error) {
	if len(spec.Rules) == 0 {
		return nil, nil
	}
	var list []rules.Rule
	if err := json.Unmarshal(spec.Rules, &list); err != nil {
		return nil, fmt.Errorf("the rules for pages: %w", err)
	}
	return rules.New(list)
}

// NewFor makes the handler that a spec describes, for one of its roots and the result of RulesOf. log may be nil.
func NewFor(spec *link.WebSpec, root string, set *rules.Set, php Runner, log *slog.Logger) *Handler {
	log = cmp.Or(log, slog.New(slog.DiscardHandler))
	h := New(root, spec.Index, php, log)
	if spec.Worker != "" {
		h = NewWorker(root, spec.Index, php)
		h.log = log
	}
	h.IndexHTML = spec.IndexHTML
	h.Development = spec.Development
	h.Scripts = spec.Scripts
	h.Rules = set
	h.ownPaths = inRelease(spec.OwnFiles, spec.Root, h.storage.root)
	return h
}
