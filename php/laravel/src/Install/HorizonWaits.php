<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Str;

/**
 * Turns `waits` of config/horizon.php into the keys of [notices] that say when a wait is long.
 *
 * Horizon looks each pool of processes up by its connection and its queues, as "redis:high,default". A pool without a
 * key has 60 seconds, and 0 turns its notification off.
 *
 * @internal
 */
final class HorizonWaits
{
    private const DEFAULT_SECONDS = 60;
    private const NEVER = 0;

    /** The limit of pogod.toml. */
    private const MOST_SECONDS = 24 * 3600;

    /** @param array<Pool> $pools those that Horizon runs */
    public static function takeOver(Plan $plan, array $pools): void
    {
        $others = [];
        foreach (self::byQueue($pools) as $queue => $seconds) {
            if ($seconds > self::MOST_SECONDS) {
                $plan->checks[] = "A wait in $queue counts as long after a day, which is the most. \"0s\" means never.";
            }
            if ($seconds !== self::DEFAULT_SECONDS) {
                $others[Plan::encode((string) $queue)] = min($seconds, self::MOST_SECONDS) . 's';
            }
        }
        $lines = Plan::pairs(['wait' => self::DEFAULT_SECONDS . 's', 'queue_waits' => $others ?: null]);

        if ($plan->isRemote) {
            $plan->todo[] = "For Horizon's waits, give [notices] in the node's pogod.toml a webhook_url, and "
                . implode(' and ', $lines);
        } else {
            $comment = "# Horizon's waits. A longer wait is told to webhook_url: see `pogod help docs/notices.md`.";
            $plan->addTo('notices', implode("\n", [$comment, ...$lines]));
        }
    }

    /**
     * A queue whose pool has no key gets the waits of the other keys that name it.
     *
     * @param array<Pool> $pools
     * @return array<array-key, int> seconds
     */
    private static function byQueue(array $pools): array
    {
        $written = self::written();

        $named = [];
        foreach ($written as $key => $seconds) {
            foreach (array_filter(explode(',', Str::after((string) $key, ':')), Pool::mayBeQueue(...)) as $queue) {
                $named[$queue][] = $seconds;
            }
        }

        $ofPools = [];
        foreach ($pools as $pool) {
            $own = $written[$pool->nameInHorizon] ?? null;
            foreach ($pool->queues as $queue) {
                $ofPools[$queue][] = $own ?? self::shortest($named[$queue] ?? [self::DEFAULT_SECONDS]);
            }
        }

        return array_map(self::shortest(...), $ofPools + $named);
    }

    /** @return array<array-key, int> seconds by key, without the values that are no time */
    private static function written(): array
    {
        $isTime = static fn (mixed $value): bool => is_numeric($value) && $value >= 0;
        $seconds = static fn (mixed $value): int => (int) ceil(min((float) $value, self::MOST_SECONDS + 1));
        $waits = config('horizon.waits');

        return array_map($seconds, array_filter(is_array($waits) ? $waits : [], $isTime));
    }

    /** @param list<int> $waits */
    private static function shortest(array $waits): int
    {
        $finite = array_diff($waits, [self::NEVER]);

        return $finite === [] ? self::NEVER : min($finite);
    }
}
