<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Closure;

/**
 * The locks of the messages that are rows of the open transaction. A rollback releases them with their rows.
 *
 * @internal
 */
final class RowLocks
{
    private const SAVEPOINT = '/^\s*(ROLLBACK\s+TO\s+(?:SAVEPOINT\s+)?|SAVEPOINT\s+)([^\s;]+)/i';

    /** @var list<Closure(): void> */
    private array $releases = [];

    /** @var array<string, int> for each savepoint: how many locks are older */
    private array $savepoints = [];

    /** @param Closure(): void $release does not throw */
    public function add(Closure $release): void
    {
        $this->releases[] = $release;
    }

    /** Takes a statement that has run. A savepoint that is not known is older than all locks. */
    public function follow(string $sql): void
    {
        if ($this->releases === [] || !preg_match(self::SAVEPOINT, $sql, $found)) {
            return;
        }

        $name = strtolower($found[2]);
        if (stripos($found[1], 'ROLLBACK') === 0) {
            $this->releaseFrom($this->savepoints[$name] ?? 0);
        } else {
            $this->savepoints[$name] = count($this->releases);
        }
    }

    public function committed(): void
    {
        $this->releases = [];
        $this->savepoints = [];
    }

    public function rolledBack(): void
    {
        $this->releaseFrom(0);
    }

    private function releaseFrom(int $first): void
    {
        $undone = array_splice($this->releases, $first);
        $this->savepoints = $first === 0 ? [] : $this->savepoints;
        foreach ($undone as $release) {
            $release();
        }
    }
}
