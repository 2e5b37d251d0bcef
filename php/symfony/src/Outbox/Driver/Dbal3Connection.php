<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\Driver;

use Doctrine\DBAL;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Pogod\Symfony\Outbox\Commits;

/**
 * The same as Connection for DBAL 3, whose methods return a bool.
 *
 * @internal
 */
final class Dbal3Connection extends AbstractConnectionMiddleware
{
    public function __construct(private readonly DBAL\Driver\Connection $inner, private readonly Commits $commits)
    {
        parent::__construct($inner);
    }

    public function beginTransaction(): bool
    {
        $this->commits->begun();

        // @mago-expect analysis:invalid-return-statement DBAL 3 returns a bool
        return parent::beginTransaction();
    }

    public function commit(): bool
    {
        return $this->commits->commit($this->inner);
    }

    public function rollBack(): bool
    {
        return $this->commits->rollBack($this->inner);
    }

    public function exec(string $sql): int
    {
        $rows = parent::exec($sql);
        $this->commits->follow($sql);

        // @mago-expect analysis:invalid-return-statement DBAL 3 returns an int
        return $rows;
    }
}
