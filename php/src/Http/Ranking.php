<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Puts the address that has failed last at the end. So a process stays with a node for as long as that serves it.
 *
 * A page forgets all at its end. So a failure that has cost time also leaves a Mark for other processes.
 *
 * @internal
 */
final class Ranking
{
    private const SLOW_SECONDS = 0.5;
    private const MARK_SECONDS = 300;

    /** @var array<string, float> by address, the Unix time of its last failure, or 0 */
    private static array $failedAt = [];

    /**
     * @param non-empty-list<Address> $addresses
     *
     * @return non-empty-list<Address>
     */
    public static function sort(array $addresses): array
    {
        usort($addresses, static fn (Address $a, Address $b): int => self::failedAt($a) <=> self::failedAt($b));

        return $addresses;
    }

    /** @param float $seconds what the failure has cost */
    public static function demote(Address $address, float $seconds): void
    {
        self::$failedAt[$address->name] = microtime(true);

        if ($seconds >= self::SLOW_SECONDS) {
            (new Mark('away', $address->name))->set();
        }
    }

    private static function failedAt(Address $address): float
    {
        if (!isset(self::$failedAt[$address->name])) {
            $markedAt = (new Mark('away', $address->name))->timeWithin(self::MARK_SECONDS);
            self::$failedAt[$address->name] = $markedAt ?? 0;
        }

        return self::$failedAt[$address->name];
    }
}
