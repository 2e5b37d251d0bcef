<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\DBAL\Connection;
use PDO;
use Pogod\Transactions\Connections;
use Pogod\Transactions\PdoState;
use Throwable;

/**
 * The connections of Doctrine. Without auto-commit, the transaction that DBAL itself keeps open does not count.
 *
 * @internal
 */
final class DbalConnections implements Connections
{
    /**
     * @param iterable<string, Connection> $connections those that the container has made so far
     * @param bool                         $isTest      a test may keep a transaction open beneath DBAL
     */
    public function __construct(private readonly iterable $connections, private readonly bool $isTest)
    {
    }

    public static function pdoOf(Connection $connection): ?PDO
    {
        try {
            $native = $connection->isConnected() ? $connection->getNativeConnection() : null;
        } catch (Throwable) { // in DBAL 3, a driver need not have that
            return null;
        }

        return $native instanceof PDO ? $native : null;
    }

    public function depths(): array
    {
        $depths = [];
        foreach ($this->connections as $name => $connection) {
            $this->closeIfLost($connection);
            $depths[$name] = $this->hasUncounted($connection) ? 1 : self::counted($connection);
        }

        // @mago-expect analysis:invalid-return-statement array_filter() drops each 0
        return array_filter($depths);
    }

    public function rollBack(string $name, int $depth): void
    {
        $connection = iterator_to_array($this->connections)[$name];
        try {
            for ($open = self::counted($connection); $open > $depth; $open--) {
                $connection->rollBack();
            }
            if ($this->hasUncounted($connection)) {
                // @mago-expect analysis:possible-method-access-on-null hasUncounted() has seen the PDO
                self::pdoOf($connection)->rollBack();
            }
        } catch (Throwable) {
            $connection->close();
        }
    }

    /** It would seem to have a transaction, and DBAL does not always replace it. */
    private function closeIfLost(Connection $connection): void
    {
        if ($this->hasUncounted($connection) && PdoState::isLost(self::pdoOf($connection))) {
            $connection->close();
        }
    }

    private static function counted(Connection $connection): int
    {
        return max(0, $connection->getTransactionNestingLevel() - ($connection->isAutoCommit() ? 0 : 1));
    }

    /** True after a commit that has failed in SQLite, and for a transaction that was begun on the PDO. */
    private function hasUncounted(Connection $connection): bool
    {
        return !$this->isTest && !$connection->isTransactionActive() && self::pdoOf($connection)?->inTransaction();
    }
}
