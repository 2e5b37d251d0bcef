// Package reload decides when a running node reloads PHP or its configuration, and in which order. DESIGN.md gives its
// reasons.
//
//	reloader.go     Reloader has the steps of a reload
//	current.go      Current is the configuration in effect
//	lock.go         Lock lets one reload run at a time
//	triggers.go     reloads after SIGHUP, and after a PHP file has changed
//	deployments.go  reloads that the application asks for, as with queue:restart
//
// What a reload does to queues and schedules is in server/config/definitions, and what it does to tokens in
// server/admin/access.
package reload
