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
    /** @return array<string, DatabaseTransactionRecord> the innermost of each connection, in the order of their begin */
    public static function now(): array
    {
        $records = app()->bound('db.transactions') ? app('db.transactions')->callbackApplicableTransactions() : [];

        $open = [];
        foreach ($records as $record) {
            // Laravel keeps the record of a transaction whose commit has failed, or whose connection was purged.
            foreach (app('db')->getConnections() as $name => $connection) {
                if ($connection->getName() === $record->connection && $connection->transactionLevel() >= $record->level) {
                    if ($record->level === 1) {
                        unset($open[$name]);
                    }
                    $open[$name] = $record;
                }
            }
        }

        return $open;
    }
}
