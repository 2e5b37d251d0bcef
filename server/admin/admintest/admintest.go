// Package admintest lets tests serve the real handlers for a fake node.
package admintest

import (
	"context"
	"log/slog"
	"reflect"

	"pogod/queue/outbox"
	"pogod/server/admin/call"
	"pogod/server/admin/handlers"
)

// Unused is for a fake to embed, which then adds only the methods that its tests call. The others panic.
type Unused interface {
	handlers.Source
	handlers.QueueClient
	handlers.QueueStatus
	handlers.Running
	handlers.Cron
	handlers.Timetable
	handlers.LockList
	handlers.Hub
	handlers.Apps
	handlers.Views
	handlers.Pages
	handlers.Members
	handlers.Reloader
	handlers.Bench
}

// Handlers returns the handlers of a node whose parts are one fake. A field of handlers.Node gets the fake's method
// of the same name, or what that method returns, or else the fake itself: the first of these that has its type.
func Handlers(fake Unused, cluster handlers.Cluster) []call.Handler {
	node := &handlers.Node{
		CatchUp: func(context.Context) error { return nil }, Shared: &handlers.Shared{},
		OutboxCalls: outbox.New(nil), Log: slog.New(slog.DiscardHandler), MetricsByName: func() bool { return false },
	}

	whole := reflect.ValueOf(fake)
	for field, part := range reflect.ValueOf(node).Elem().Fields() {
		method := whole.MethodByName(field.Name)
		switch {
		case method.IsValid() && method.Type() == field.Type:
			part.Set(method)
		case method.IsValid() && method.Type().Out(0) == field.Type:
			part.Set(method.Call(nil)[0])
		case whole.Type().AssignableTo(field.Type):
			part.Set(whole)
		}
	}

	node.Cluster = cluster
	return node.Handlers()
}
