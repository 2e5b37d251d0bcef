<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

/**
 * Gives the tasks of one list their keys. Tasks that look the same are told apart by their order.
 *
 * @internal
 */
final class Keys
{
    /** @var array<string, int> */
    private array $seen = [];

    /** @param string ...$traits of a task, which must be the same at each boot */
    public function next(string ...$traits): string
    {
        $hash = self::hash($traits);
        $this->seen[$hash] = ($this->seen[$hash] ?? 0) + 1;

        return "$hash-{$this->seen[$hash]}";
    }

    /** The key that a task would have with other traits, at the same place among those that look the same. */
    public static function alias(string $key, string ...$traits): string
    {
        return self::hash($traits) . substr($key, strcspn($key, '-'));
    }

    /** @param array<string> $traits */
    private static function hash(array $traits): string
    {
        return hash('xxh64', serialize($traits));
    }
}
