<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\DBAL\Driver\Connection;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Doctrine\DBAL\Driver\Middleware\AbstractStatementMiddleware;
use Doctrine\DBAL\Driver\Result;
use Doctrine\DBAL\Driver\Statement;

/**
 * A connection of DBAL 3 or 4 that tells of its writes. It must be the outermost: other middleware of DBAL 3 wants a
 * result from beginTransaction() or rollBack().
 *
 * @internal
 */
final class WritingConnection extends AbstractConnectionMiddleware
{
    public function __construct(Connection $inner, private readonly Writes $writes)
    {
        parent::__construct($inner);
        $writes->loseTransaction();
    }

    public function beginTransaction(): void
    {
        $this->writes->beginTransaction();
        parent::beginTransaction();
    }

    public function rollBack(): void
    {
        $this->writes->loseTransaction();
        parent::rollBack();
    }

    public function exec(string $sql): int
    {
        $rows = (int) parent::exec($sql);
        $this->writes->follow($sql, $rows);

        return $rows;
    }

    public function query(string $sql): Result
    {
        $result = parent::query($sql);
        if (Writes::mayBeIn($sql)) {
            $this->writes->follow($sql, (int) $result->rowCount());
        }

        return $result;
    }

    public function prepare(string $sql): Statement
    {
        if (!Writes::mayBeIn($sql)) {
            return parent::prepare($sql);
        }

        return new class (parent::prepare($sql), $sql, $this->writes) extends AbstractStatementMiddleware {
            public function __construct(Statement $inner, private readonly string $sql, private readonly Writes $writes)
            {
                parent::__construct($inner);
            }

            /** @mago-expect analysis:incompatible-parameter-count(2) DBAL 3 takes parameters here, and DBAL 4 none */
            public function execute(mixed ...$arguments): Result
            {
                // @mago-expect analysis:too-many-arguments DBAL 3 takes parameters here, and DBAL 4 none
                $result = parent::execute(...$arguments);
                $this->writes->follow($this->sql, (int) $result->rowCount());

                return $result;
            }
        };
    }
}
