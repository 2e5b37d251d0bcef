<?php

declare(strict_types=1);

namespace Pogod\Check;

use Closure;
use Pogod\Move\OtherQueue;
use Throwable;

/**
 * The jobs that are left in a former connection or transport.
 *
 * @internal
 */
final class Backlog
{
    /** @param string $workCommand runs the jobs where they are */
    public function __construct(private readonly string $name, private readonly string $workCommand)
    {
    }

    /** It includes those of workers that may be dead, and of a move that was cut off. */
    public static function count(OtherQueue $store, string $queue): int
    {
        $held = $store->countRunning($queue) + $store->countOverdue($queue);
        $parked = $store->obstacle($queue) === null ? $store->parked($queue) : null;

        return $store->countWaiting($queue) + $held + count($parked->jobs ?? []);
    }

    /**
     * @param Closure(): array<array-key, int> $count       by queue; it throws once the former queue is taken down
     * @param string|null                      $moveCommand null if no move knows the store; its count is then too low
     */
    public function finding(Closure $count, ?string $moveCommand): ?Finding
    {
        $drain = "Keep `$this->workCommand` running until its last delayed job has run.";
        try {
            $counts = array_filter($count());
        } catch (Throwable $e) {
            return Finding::note("The former \"$this->name\" cannot be read: {$e->getMessage()}", $drain);
        }

        if ($counts === []) {
            return $moveCommand ? null : Finding::note("The former \"$this->name\" may have uncounted jobs.", $drain);
        }

        $each = array_map(static fn (int|string $queue): string => "$counts[$queue] in $queue", array_keys($counts));

        return Finding::problem(
            "Jobs are left in the former \"$this->name\": " . implode(', ', $each) . '.',
            $moveCommand ? "If they are this application's, run `$moveCommand`." : $drain,
            'If more arrive, something has the old settings: reload php-fpm, and look at your other servers.',
        );
    }
}
