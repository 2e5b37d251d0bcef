<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Events\QueuePaused;
use Illuminate\Queue\Events\QueueResumed;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Queue;
use Pogod\Answers\Code;
use Pogod\Laravel\Framework\CacheKeys;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Postponement;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Settings\QueueConfig;

/**
 * Makes queue:pause, queue:resume and pauseFor() pogod's own.
 *
 * Laravel also marks a pause in the cache, and the workers obey that. It is enough for a queue that no push has made
 * yet.
 * A pause without an end notes the queues that it has paused, because Queue::forward() may change before it ends.
 *
 * @internal
 */
final class Pauses
{
    public function paused(QueuePaused $event): void
    {
        if (!QueueConfig::isPogod($event->connection)) {
            return;
        }

        $event->ttl === null ? $this->pause($event) : $this->pauseFor($event);
    }

    public function resumed(QueuePaused|QueueResumed $event): void
    {
        if (!QueueConfig::isPogod($event->connection)) {
            return;
        }

        array_map($this->resume(...), $this->noted($event) ?: [$this->queueOf($event)]);
        Cache::store()->forget($this->key($event));
    }

    /** Whether queue:pause has paused this queue without an end, on any connection of pogod. */
    public static function isPausedAlone(string $queue): bool
    {
        return collect(QueueConfig::pogodConnections())
            ->contains(fn (string $connection): bool => Cache::store()->has("pogod:paused:$connection:$queue"));
    }

    /** A command that fails must not leave the queue half paused, by Laravel's mark alone. */
    private function pause(QueuePaused $event): void
    {
        $queue = $this->queueOf($event);
        try {
            Node::gateway()->pause($queue)->expect("pause [$queue]", PogodException::class, Code::UNKNOWN_QUEUE);
        } catch (PogodException $e) {
            if (!Cache::store()->has($this->key($event))) {
                Cache::store()->forget(CacheKeys::PAUSE . "$event->connection:$event->queue");
            }

            throw $e;
        }

        $paused = array_values(array_unique([...$this->noted($event), $queue]));
        Cache::store()->forever($this->key($event), $paused);
    }

    private function resume(string $queue): void
    {
        if (!(new PauseOfAll())->takesOver($queue)) {
            Node::gateway()->resume($queue)->expect("resume [$queue]", PogodException::class, Code::UNKNOWN_QUEUE);
        }
    }

    /** It replaces Laravel's earlier pause, but not an endless one of `pogod queue pause`. */
    private function pauseFor(QueuePaused $event): void
    {
        if (Cache::store()->has($this->key($event))) {
            // @mago-expect analysis:unused-statement the right side is there for its effect
            $this->replace($event) || $this->resumed($event);
            array_map($this->resume(...), array_diff($this->noted($event), [$this->queueOf($event)]));
            Cache::store()->forget($this->key($event));

            return;
        }

        // Without the node, Laravel's mark has paused the queue all the same.
        rescue(function () use ($event): void {
            $status = Node::status($this->queueOf($event))[0];
            if (!$status['paused'] || isset($status['paused_until'])) {
                $this->replace($event);
            }
        });
    }

    /** False: no push has made the queue yet. */
    private function replace(QueuePaused $event): bool
    {
        $queue = $this->queueOf($event);
        $time = is_object($event->ttl) ? $event->ttl : (int) $event->ttl; // as the cache reads it
        $answer = Node::gateway()->pauseFor($queue, Postponement::secondsOfPause($time));

        return $answer->code !== Code::UNKNOWN_QUEUE && Node::expect("pause [$queue]", $answer)['ok'];
    }

    private function queueOf(QueuePaused|QueueResumed $event): string
    {
        // @mago-expect analysis:non-existent-method the connection is a PogodQueue
        return Queue::connection($event->connection)->getQueue($event->queue);
    }

    /** @return list<string> none for the note of 0.6, which is only `true` */
    private function noted(QueuePaused|QueueResumed $event): array
    {
        return array_values(array_filter((array) Cache::store()->get($this->key($event)), is_string(...)));
    }

    private function key(QueuePaused|QueueResumed $event): string
    {
        return "pogod:paused:$event->connection:$event->queue";
    }
}
