<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\Driver;

use Doctrine\DBAL;
use Pogod\Symfony\Outbox\Commits;

/**
 * DBAL has no event for a commit, so a middleware watches the driver.
 *
 * @internal
 */
final class Middleware implements DBAL\Driver\Middleware
{
    public function __construct(private readonly Commits $commits)
    {
    }

    public function wrap(DBAL\Driver $driver): DBAL\Driver
    {
        return new Driver($driver, $this->commits);
    }
}
