<?php

declare(strict_types=1);

namespace Pogod\Outbox;

/**
 * The keys of the rows of one transaction: a time in microseconds, a random number and a serial number.
 *
 * So they are unique among all databases, sort by the order of their pushes, and no other row lies between them. They
 * have only digits in fixed places, which every collation sorts alike.
 *
 * @internal
 */
final class RowKeys
{
    public const LENGTH = 42;

    private const LAST_SERIAL = 99_999_999;

    private readonly string $prefix;
    private int $serial = 0;

    public function __construct()
    {
        $this->prefix = self::prefix(microtime(true), random_int(0, 9_999_999_999_999_999));
    }

    /** A key before those of the transactions that begin at that time or later. */
    public static function at(float $time): string
    {
        return self::key(self::prefix($time, 0), 0);
    }

    public function next(): string
    {
        $this->serial++;

        return self::key($this->prefix, $this->serial);
    }

    /** The rows that have got one of these keys. */
    public function span(): RowSet
    {
        return RowSet::between(self::key($this->prefix, 0), self::key($this->prefix, self::LAST_SERIAL));
    }

    private static function prefix(float $time, int $random): string
    {
        return sprintf('%016d-%016d', (int) ($time * 1e6), $random);
    }

    private static function key(string $prefix, int $serial): string
    {
        return sprintf('%s-%08d', $prefix, $serial);
    }
}
