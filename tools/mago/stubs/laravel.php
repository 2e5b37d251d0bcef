<?php

// What the Laravel package uses of later versions of Laravel than the one that Mago reads. Only Mago reads this.

// phpcs:disable PSR1.Classes.ClassDeclaration.MultipleClasses

declare(strict_types=1);

namespace Illuminate\Bus {
    class DebounceLock
    {
        public function __construct(\Illuminate\Contracts\Cache\Repository $cache)
        {
        }

        public static function getKey(mixed $job): string
        {
        }

        public function getDebounceDelay(mixed $job): ?int
        {
        }

        public function release(mixed $job, string $owner = ''): void
        {
        }
    }
}

namespace Illuminate\Contracts\Cache {
    interface CanFlushLocks
    {
        public function flushLocks(): bool;

        public function hasSeparateLockStore(): bool;
    }
}

namespace Illuminate\Queue\Events {
    class QueuePaused
    {
        public string $connection;
        public string $queue;
        public \DateTimeInterface|\DateInterval|int|null $ttl;
    }

    class QueueResumed
    {
        public string $connection;
        public string $queue;
    }
}

namespace Illuminate\Queue\Jobs {
    abstract class FakeJob extends Job
    {
    }
}

namespace Illuminate\Support\Defer {
    class DeferredCallback
    {
        public string $name;
        public bool $always;
    }

    /** @implements \ArrayAccess<int, DeferredCallback> */
    abstract class DeferredCallbackCollection implements \ArrayAccess, \Countable
    {
    }
}
