// Package web is the HTTP side of the application: files under its public root, and its PHP scripts
// for everything else. It contains no PHP: the handler's creator passes it a Runner.
package web
