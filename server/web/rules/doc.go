// Package rules decides what [[web.rule]] does to a request. docs/rules.md says it for users.
//
// A file or a script has many names: the path that was asked for, what a rewrite makes of it, the index file of a
// folder, the script before PATH_INFO, and the places that links lead through. So Set.Decide first finds out what
// would answer and by which names, and only then goes through the list, once. A guard (deny, php, auth, allow) applies
// if it covers any of the names. A redirect, a rewrite and a status see only the path that was asked for, so they
// cannot lead to each other.
//
// Rule.Check refuses what is not valid. It may refuse nothing new, because a file that starts today must still start.
// Rule.Mistakes names what is valid and surely misspelt.
//
// The package reads no files but those of auth. It learns about the document root from a Site.
package rules
