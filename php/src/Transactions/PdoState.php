<?php

declare(strict_types=1);

namespace Pogod\Transactions;

use PDO;

/**
 * PDO takes a lost connection to PostgreSQL for one in a transaction. This tells them apart, without a statement.
 *
 * @internal
 */
final class PdoState
{
    public static function hasTransaction(?PDO $pdo): bool
    {
        return $pdo?->inTransaction() && !self::isLost($pdo);
    }

    public static function isLost(?PDO $pdo): bool
    {
        // @mago-expect analysis:possible-method-access-on-null the test with ?-> has ruled out null
        return $pdo?->getAttribute(PDO::ATTR_DRIVER_NAME) === 'pgsql'
            && $pdo->getAttribute(PDO::ATTR_CONNECTION_STATUS) === 'Bad connection.';
    }
}
