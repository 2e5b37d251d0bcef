<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox;

use Closure;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\Connections\PrimaryReadReplicaConnection;
use Doctrine\DBAL\Driver;
use Doctrine\DBAL\Exception as DbalException;
use Doctrine\DBAL\Exception\TableNotFoundException;
use Doctrine\DBAL\ParameterType;
use Doctrine\DBAL\Platforms\AbstractMySQLPlatform;
use Doctrine\DBAL\Platforms\PostgreSQLPlatform;
use LogicException;
use PDO;
use Pogod\Outbox\Database;
use Pogod\Symfony\Transactions\DbalConnections;
use RuntimeException;

/**
 * A connection of Doctrine's DBAL 3 or 4, as an outbox needs it.
 *
 * @internal
 */
final class DbalDatabase implements Database
{
    public function __construct(
        private readonly string $connectionName,
        private readonly Connection $connection,
        private readonly Commits $commits,
    ) {
    }

    /** The directory of SQLite's file is left out, because each release may have its own. */
    public function name(): string
    {
        $params = $this->connection->getParams();
        $params = $params['primary'] ?? $params;

        return "$this->connectionName/" . basename($params['path'] ?? $params['dbname'] ?? '');
    }

    public function table(): string
    {
        return self::TABLE;
    }

    public function isMySql(): bool
    {
        return $this->primary()->getDatabasePlatform() instanceof AbstractMySQLPlatform;
    }

    public function pdo(): ?PDO
    {
        return DbalConnections::pdoOf($this->connection);
    }

    /** Without auto-commit, DBAL begins a transaction as soon as it connects. */
    public function inTransaction(): bool
    {
        if ($this->commits->finishing()) {
            return false;
        }

        return $this->connection->isTransactionActive() || !$this->connection->isAutoCommit();
    }

    public function select(string $sql, array $values): array
    {
        return $this->afterCommit($sql, $values)?->fetchAllAssociative()
            ?? $this->run(fn (): array => $this->primary()->fetchAllAssociative($sql, $values, self::typesOf($values)));
    }

    public function execute(string $sql, array $values): void
    {
        if (!$this->afterCommit($sql, $values)) {
            $this->run(fn (): mixed => $this->primary()->executeStatement($sql, $values, self::typesOf($values)));
        }
    }

    /** It leaves an open transaction as it is. Null: the database does not answer. */
    public function hasTable(): ?bool
    {
        $read = 'SELECT 1 FROM ' . self::TABLE . ' WHERE 1 = 0';
        try {
            $primary = $this->primary();

            // In PostgreSQL, any error fails the transaction.
            if ($primary->getDatabasePlatform() instanceof PostgreSQLPlatform) {
                return $primary->fetchOne("SELECT to_regclass('" . self::TABLE . "')") !== null;
            }

            // After a read, a transaction of SQLite does not wait for other writers.
            $this->isMySql() ? $primary->fetchOne($read) : $primary->prepare($read);

            return true;
        } catch (DbalException $e) {
            return $e instanceof TableNotFoundException ? false : null;
        }
    }

    /** @throws LogicException for a database that an outbox does not support */
    public function primary(): Connection
    {
        if ($this->connection instanceof PrimaryReadReplicaConnection) {
            $this->connection->ensureConnectedToPrimary();
        }

        // DBAL 3 and 4 spell SQLite's class differently.
        $platform = $this->connection->getDatabasePlatform();
        $isSqlite = is_a($platform, 'Doctrine\DBAL\Platforms\SQLitePlatform');
        if (!$isSqlite && !$platform instanceof AbstractMySQLPlatform && !$platform instanceof PostgreSQLPlatform) {
            throw new LogicException("pogod.outbox names the connection \"$this->connectionName\", which has "
                . get_debug_type($platform) . '. An outbox needs SQLite, MySQL, MariaDB or PostgreSQL.');
        }

        return $this->connection;
    }

    /**
     * Within DBAL's commit(), statements go past it to the driver. If DBAL met a lost connection there, DBAL 3 would
     * count its transactions wrong from then on.
     *
     * @param list<int|string|null> $values
     *
     * @return Driver\Result|null null at any other time
     */
    private function afterCommit(string $sql, array $values): ?Driver\Result
    {
        $statement = $this->commits->finishing()?->prepare($sql);
        if ($statement === null) {
            return null;
        }

        foreach (self::typesOf($values) as $i => $type) {
            $statement->bindValue($i + 1, $values[$i], $type);
        }

        return $statement->execute();
    }

    /**
     * A connection that was lost while it was idle is made anew. Each statement of an outbox may be repeated.
     *
     * @template T
     *
     * @param Closure(): T $statement
     *
     * @return T
     */
    private function run(Closure $statement): mixed
    {
        $wasIdle = $this->connection->isConnected() && !$this->inTransaction();
        try {
            return $statement();
        } catch (TableNotFoundException $e) {
            throw new RuntimeException("The connection \"$this->connectionName\" has no table " . self::TABLE
                . '. Create it with a migration, or run "bin/console pogod:outbox --setup".', previous: $e);
        } catch (DbalException $e) {
            if (!$wasIdle || $this->answers()) {
                throw $e;
            }
        }

        $this->connection->close();

        return $this->run($statement);
    }

    /** DBAL does not recognize every error of a lost connection. */
    private function answers(): bool
    {
        try {
            return $this->connection->isConnected() && $this->connection->fetchOne('SELECT 1');
        } catch (DbalException) {
            return false;
        }
    }

    /**
     * @param list<int|string|null> $values
     *
     * @return list<ParameterType>
     */
    private static function typesOf(array $values): array
    {
        return array_map(static fn (mixed $v) => is_int($v) ? ParameterType::INTEGER : ParameterType::STRING, $values);
    }
}
