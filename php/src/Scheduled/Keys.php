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
        $hash = hash('xxh64', serialize($traits));
        $this->seen[$hash] = ($this->seen[$hash] ?? 0) + 1;

        return "$hash-{$this->seen[$hash]}";
    }
}
