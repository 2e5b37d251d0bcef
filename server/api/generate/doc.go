// Package generate writes the files that follow from package api: the OpenAPI document, its page in the reference, the
// dashboard's types and the PHP relay's list.
//
// It has only tests, so none of it is in pogod. They fail if a file is stale, and "make docs" lets them write it.
package generate
