<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Illuminate\Database\DatabaseTransactionRecord;

/**
 * The transactions that a job can wait for. The one that RefreshDatabase puts around a test is not among them.
 *
 * @internal
 */
final class OpenTransactions
{
    /** @return array<string, DatabaseTransactionRecord> the innermost of each connection, as they have begun */
    public static function now(): array
    {
        $records = app()->bound('db.transactions') ? app('db.transactions')->callbackApplicableTransactions() : [];

        // Laravel keeps the record of a transaction whose commit has failed, or whose connection was purged.
        $open = [];
        foreach ($records as $record) {
            $name = self::connectionOf($record);
            if ($name === null) {
                continue;
            }
            if ($record->level === 1) {
                unset($open[$name]);
            }
            $open[$name] = $record;
        }

        return $open;
    }

    /** The transaction around a nested one whose commit runs the callbacks. */
    public static function outermost(DatabaseTransactionRecord $record): DatabaseTransactionRecord
    {
        while ($record->parent && !self::isOutside($record->level - 1)) {
            $record = $record->parent;
        }

        return $record;
    }

    /** Whether a connection at this level has none of these transactions. */
    public static function isOutside(int $level): bool
    {
        return $level === 0 || app('db.transactions')->afterCommitCallbacksShouldBeExecuted($level);
    }

    /** Null if the transaction has ended. A record does not tell "mysql" from "mysql::write", which has its own. */
    private static function connectionOf(DatabaseTransactionRecord $record): ?string
    {
        foreach (app('db')->getConnections() as $name => $connection) {
            if ($connection->getName() === $record->connection && $connection->transactionLevel() >= $record->level) {
                return (string) $name;
            }
        }

        return null;
    }
}
