<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Contracts\Events\Dispatcher;
use Illuminate\Database\Connection;
use Illuminate\Database\Events\TransactionBeginning;
use PDOException;

/**
 * Lets the transactions of SQLite wait for each other, if DB_TRANSACTION_MODE=IMMEDIATE asks for that.
 *
 * A transaction that reads and then writes, as those of batches and of the cache do, fails at once with "database is
 * locked" while another writes. Neither busy_timeout nor journal_mode changes that. It must take the lock as it begins.
 *
 * @internal
 */
final class SqliteTransactions
{
    public const VARIABLE = 'DB_TRANSACTION_MODE';
    public const SETTING = 'queue.connections.pogod.transaction_mode';
    public const MODE = 'IMMEDIATE';

    public static function register(Dispatcher $events): void
    {
        // The mode goes into the configuration, where config:cache keeps it.
        if (strtoupper(trim((string) env(self::VARIABLE))) === self::MODE) {
            foreach (self::deferred() as $name) {
                config(["database.connections.$name.transaction_mode" => self::MODE]);
            }
        }

        $events->listen(TransactionBeginning::class, static function (TransactionBeginning $event): void {
            if (self::lacksLock($event->connection)) {
                self::beginAgain($event->connection);
            }
        });
    }

    /** @return list<string> the connections to SQLite whose transactions begin without the lock */
    public static function deferred(): array
    {
        $names = [];
        foreach ((array) config('database.connections') as $name => $settings) {
            $settings = (array) $settings;
            if (
                ($settings['driver'] ?? null) === 'sqlite'
                && strtoupper($settings['transaction_mode'] ?? 'DEFERRED') === 'DEFERRED'
            ) {
                $names[] = (string) $name;
            }
        }

        return $names;
    }

    private static function lacksLock(Connection $connection): bool
    {
        // Laravel itself heeds the mode only in later releases of 12, and only with PHP 8.4.
        $heeded = PHP_VERSION_ID >= 80400 && method_exists($connection, 'executeBeginTransactionStatement');

        return !$heeded
            && $connection->transactionLevel() === 1
            && $connection->getDriverName() === 'sqlite'
            && strtoupper((string) $connection->getConfig('transaction_mode')) === self::MODE;
    }

    /** PDO can only commit what it believes it has begun. So its empty transaction is exchanged behind its back. */
    private static function beginAgain(Connection $connection): void
    {
        $pdo = $connection->getPdo();
        $pdo->exec('COMMIT');

        try {
            $pdo->exec('BEGIN IMMEDIATE');
        } catch (PDOException $e) {
            // The caller takes the transaction for not begun. PDO and Laravel must agree with that.
            $pdo->exec('BEGIN');
            $connection->rollBack();

            throw $e;
        }
    }
}
