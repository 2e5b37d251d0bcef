<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Closure;
use Pogod\Symfony\Transactions\Savepoint;

/**
 * The locks of the messages that are rows of the open transaction. A rollback releases them with their rows.
 * A Fallback has its pushes dropped in the same way.
 *
 * @internal
 */
final class RowLocks
{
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
        $savepoint = $this->releases === [] ? null : Savepoint::in($sql);
        if ($savepoint?->isRollback) {
            $this->releaseFrom($this->savepoints[$savepoint->name] ?? 0);
        } elseif ($savepoint) {
            $this->savepoints[$savepoint->name] = count($this->releases);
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
