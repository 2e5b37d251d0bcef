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

        return parent::beginTransaction();
    }

    public function commit(): bool
    {
        $isCommitted = parent::commit();
        if ($isCommitted) {
            $this->commits->committed($this->inner);
        }

        return $isCommitted;
    }

    public function rollBack(): bool
    {
        $this->commits->rolledBack();

        return parent::rollBack();
    }
}
