<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use PDOException;
use PDOStatement;

/** A statement that changes rows takes place, and then the connection is lost. */
final class LostAnswer extends PDOStatement
{
    public static int $changesBefore = -1;

    public function execute(?array $params = null): bool
    {
        $result = parent::execute($params);
        if (!str_starts_with(strtoupper($this->queryString), 'SELECT') && self::$changesBefore-- === 0) {
            throw new PDOException('SQLSTATE[HY000]: General error: 2006 MySQL server has gone away');
        }

        return $result;
    }
}
