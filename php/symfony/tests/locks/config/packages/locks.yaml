parameters:
    env(LOCK_DSN): 'pogod://'

framework:
    lock:
        default: '%env(LOCK_DSN)%'
        stock: 'sqlite:%kernel.project_dir%/var/locks.db'
        combined: ['pogod://one', 'pogod://two']
    rate_limiter:
        fixed: {policy: fixed_window, limit: 10, interval: 1 hour, storage_service: pogod.rate_limiter}
        sliding: {policy: sliding_window, limit: 10, interval: 1 hour, storage_service: pogod.rate_limiter}
        bucket: {policy: token_bucket, limit: 10, rate: {interval: 1 hour}, storage_service: pogod.rate_limiter}
        stock: {policy: fixed_window, limit: 10, interval: 1 hour}
    messenger:
        transports:
            async: {rate_limiter: fixed}

services:
    locks: {alias: lock.default.factory, public: true}
    locks.stock: {alias: lock.stock.factory, public: true}
    locks.combined: {alias: lock.combined.factory, public: true}
    fixed: {alias: limiter.fixed, public: true}
    sliding: {alias: limiter.sliding, public: true}
    bucket: {alias: limiter.bucket, public: true}
    stock: {alias: limiter.stock, public: true}
