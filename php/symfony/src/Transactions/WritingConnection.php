<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\DBAL\Driver\Connection;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Doctrine\DBAL\Driver\Middleware\AbstractStatementMiddleware;
use Doctrine\DBAL\Driver\Result;
use Doctrine\DBAL\Driver\Statement;
use Pogod\Outbox\Database;

/**
 * A connection of DBAL 3 or 4 that tells of its writes. It must be the outermost: other middleware of DBAL 3 wants a
 * result from beginTransaction().
 *
 * @internal
 */
final class WritingConnection extends AbstractConnectionMiddleware
{
    /** After any comments: a verb that writes, also within or behind a WITH. */
    private const WRITE = '~^(?:\s|--[^\n]*|/\*.*?\*/)*+(?:WITH\b.*?[()]\s*)?'
        . '(?:INSERT|UPDATE|DELETE|REPLACE|MERGE|CALL|TRUNCATE)\s++[^(]~is';

    /** A step keeps its messages itself. Only in a test do they become rows. */
    private const OUTBOX = 'INSERT INTO ' . Database::TABLE . ' ';

    public function __construct(Connection $inner, private readonly Writes $writes)
    {
        parent::__construct($inner);
    }

    public function beginTransaction(): void
    {
        $this->writes->arePending = false;
        parent::beginTransaction();
    }

    public function exec(string $sql): int
    {
        $rows = (int) parent::exec($sql);
        $this->note($sql);

        return $rows;
    }

    public function query(string $sql): Result
    {
        $result = parent::query($sql);
        $this->note($sql);

        return $result;
    }

    public function prepare(string $sql): Statement
    {
        if (!self::isWrite($sql)) {
            return parent::prepare($sql);
        }

        return new class (parent::prepare($sql), $this->writes) extends AbstractStatementMiddleware {
            public function __construct(Statement $inner, private readonly Writes $writes)
            {
                parent::__construct($inner);
            }

            public function execute(mixed ...$arguments): Result
            {
                $result = parent::execute(...$arguments);
                $this->writes->arePending = true;

                return $result;
            }
        };
    }

    private function note(string $sql): void
    {
        if (self::isWrite($sql)) {
            $this->writes->arePending = true;
        }
    }

    private static function isWrite(string $sql): bool
    {
        return preg_match(self::WRITE, $sql) && !str_starts_with($sql, self::OUTBOX);
    }
}
