<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\Driver;

use Doctrine\DBAL;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Pogod\Symfony\Outbox\Commits;

/**
 * A connection of DBAL 4 that tells of its transactions.
 *
 * @internal
 */
final class Connection extends AbstractConnectionMiddleware
{
    public function __construct(private readonly DBAL\Driver\Connection $inner, private readonly Commits $commits)
    {
        parent::__construct($inner);
    }

    public function beginTransaction(): void
    {
        $this->commits->begun();
        parent::beginTransaction();
    }

    public function commit(): void
    {
        $this->commits->commit($this->inner);
    }

    public function rollBack(): void
    {
        $this->commits->rollBack($this->inner);
    }

    public function exec(string $sql): int|string
    {
        $rows = parent::exec($sql);
        $this->commits->follow($sql);

        return $rows;
    }
}
