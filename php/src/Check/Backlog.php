<?php

declare(strict_types=1);

namespace Pogod\Check;

use Closure;
use Pogod\Move\OtherQueue;
use Throwable;

/**
 * The jobs that are left in a former queue.
 *
 * @internal
 */
final class Backlog
{
    /** It includes those of workers that may be dead, and of a move that was cut off. */
    public static function count(OtherQueue $store, string $queue): int
    {
        $held = $store->countRunning($queue) + $store->countOverdue($queue);

        return $store->countWaiting($queue) + $held + count($store->parked($queue)->jobs ?? []);
    }

    /** @param Closure(): int $count throws once the former queue is taken down, which is no fault */
    public static function finding(string $name, Closure $count, string $moveCommand): ?Finding
    {
        try {
            $jobs = $count();
        } catch (Throwable $e) {
            return Finding::note("The former \"$name\" cannot be read: {$e->getMessage()}");
        }

        return $jobs === 0 ? null : Finding::problem(
            "Jobs are left in the former \"$name\": $jobs.",
            "Run `$moveCommand`. If more arrive, a server or a process still has the old settings.",
        );
    }
}
