// Package reload decides when a running node reloads PHP or its configuration, and in which order. DESIGN.md gives its
// reasons.
//
// Reloader has the steps. SIGHUP, a changed PHP file or the application itself, as with queue:restart, may begin them.
//
// What a reload does to queues and schedules is in server/config/definitions, and what it does to tokens in
// server/admin/access.
package reload
