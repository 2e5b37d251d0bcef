<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Closure;
use Pogod\Outbox\Database;

/**
 * Whether a connection has written since its transaction or the step began. Without auto-commit, nothing else tells
 * whether the step has committed its rows.
 *
 * @internal
 */
final class Writes
{
    private const COMMENTS = '^(?:\s|--[^\n]*|/\*.*?\*/)*+';
    private const CHANGE = '(?:INSERT|UPDATE|DELETE|REPLACE|MERGE)\s++[^(]';

    /** These say how many rows they have changed. */
    private const COUNTED = '~' . self::COMMENTS . self::CHANGE . '(?!.*\bRETURNING\b)~is';

    private const ANY = '~' . self::COMMENTS . '(?:(?:WITH\b.*?[()]\s*)?' . self::CHANGE
        . '|(?:CALL|TRUNCATE|ALTER|CREATE(?!\s+TEMP))\b)~is';

    /** A step keeps its messages itself. Only in a test do they become rows. */
    private const OUTBOX = 'INSERT INTO ' . Database::TABLE . ' ';

    private bool $arePending = false;
    private bool $havePrecededStep = false;

    /** @var array<string, bool> for each savepoint: whether writes were pending at it */
    private array $savepoints = [];

    /** @var list<Closure(): void> */
    private array $atCommit = [];

    public static function mayBeIn(string $sql): bool
    {
        return preg_match(self::ANY, $sql) && !str_starts_with($sql, self::OUTBOX);
    }

    public function arePending(): bool
    {
        return $this->arePending;
    }

    /** Whether the transaction also has writes from before the step. */
    public function havePrecededStep(): bool
    {
        return $this->havePrecededStep;
    }

    /** For changes from before the step, which it has flushed. */
    public function precedeStep(): void
    {
        $this->havePrecededStep = $this->havePrecededStep || $this->arePending;
    }

    public function beginStep(): void
    {
        $hasWritten = $this->havePrecededStep || $this->arePending;
        $this->forget();
        $this->havePrecededStep = $hasWritten;
    }

    /** @param Closure(): void $callback it is dropped if the transaction ends in another way */
    public function atCommit(Closure $callback): void
    {
        $this->atCommit[] = $callback;
    }

    /** Without auto-commit, DBAL begins a transaction as soon as the last has ended. */
    public function beginTransaction(): void
    {
        array_map(static fn (Closure $callback) => $callback(), array_splice($this->atCommit, 0));
        $this->forget();
    }

    /** For a rollback, and for a new connection. */
    public function loseTransaction(): void
    {
        $this->atCommit = [];
    }

    /** Takes a statement that has run. */
    public function follow(string $sql, int $changedRows): void
    {
        $savepoint = Savepoint::in($sql);
        if ($savepoint?->isRollback) {
            $this->arePending = $this->savepoints[$savepoint->name] ?? false;
        } elseif ($savepoint) {
            $this->savepoints[$savepoint->name] = $this->arePending;
        } elseif (self::mayBeIn($sql) && ($changedRows > 0 || !preg_match(self::COUNTED, $sql))) {
            $this->arePending = true;
        }
    }

    private function forget(): void
    {
        $this->arePending = false;
        $this->havePrecededStep = false;
        $this->savepoints = [];
    }
}
