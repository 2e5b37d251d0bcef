<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Events\QueuePaused;
use Illuminate\Queue\Events\QueueResumed;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\PogodException;

/**
 * Makes queue:pause and queue:resume pogod's own.
 *
 * Laravel also marks a pause in the cache, and the workers obey that. It is enough for a pause that ends by itself,
 * and for a queue that no push has made yet.
 *
 * @internal
 */
final class Pauses
{
    public function paused(QueuePaused $event): void
    {
        if (!Connector::drives($event->connection)) {
            return;
        }

        // A pause with an end replaces Laravel's endless one, but not that of `pogod queue pause`.
        if ($event->ttl === null) {
            $this->pause($event);
        } elseif (Cache::store()->has($this->key($event))) {
            $this->resumed($event);
        }
    }

    public function resumed(QueuePaused|QueueResumed $event): void
    {
        if (Connector::drives($event->connection)) {
            $this->unlessUnknown(fn () => Queue::connection($event->connection)->resume($event->queue));
            Cache::store()->forget($this->key($event));
        }
    }

    /** A command that fails must not leave the queue half paused, by Laravel's mark alone. */
    private function pause(QueuePaused $event): void
    {
        try {
            $this->unlessUnknown(fn () => Queue::connection($event->connection)->pause($event->queue));
        } catch (PogodException $e) {
            if (!Cache::store()->has($this->key($event))) {
                Cache::store()->forget("illuminate:queue:paused:$event->connection:$event->queue");
            }

            throw $e;
        }

        Cache::store()->forever($this->key($event), true);
    }

    private function key(QueuePaused|QueueResumed $event): string
    {
        return "pogod:paused:$event->connection:$event->queue";
    }

    private function unlessUnknown(callable $call): void
    {
        try {
            $call();
        } catch (PogodException $e) {
            throw_unless($e->getCode() === PogodException::UNKNOWN_QUEUE, $e);
        }
    }
}
