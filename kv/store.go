package kv

import (
	"context"
	"time"
)

// Store is what an application can do with locks and values, by a PHP function or over HTTP. Client implements it,
// and checks all arguments.
type Store interface {
	Acquire(ctx context.Context, r Request) (Grant, error)
	GiveBack(g Grant)
	Release(ctx context.Context, name, owner string, tie any) (Answer, error)
	ForceRelease(ctx context.Context, name string, fence uint64) (Answer, error)
	Refresh(ctx context.Context, name, owner string, ttl time.Duration) (Answer, error)
	Holder(ctx context.Context, name string) (Lock, error)
	Look(ctx context.Context, name, marks string) (Sight, error)

	Get(ctx context.Context, key string) (Value, error)
	GetMany(ctx context.Context, keys []string) ([]*string, error)
	Set(ctx context.Context, key, value string, ttl time.Duration) (Answer, error)
	SetMany(ctx context.Context, keys, values []string, ttl time.Duration) error
	Add(ctx context.Context, key, value string, ttl time.Duration) (Answer, error)
	Increment(ctx context.Context, key string, by int64, ttl time.Duration, limit *int64) (Answer, error)
	Delete(ctx context.Context, key string, expected *string) (Answer, error)
	Extend(ctx context.Context, key string, ttl time.Duration, expected *string) (Answer, error)
	Clear(ctx context.Context, prefix string) (count uint64, err error)
}
