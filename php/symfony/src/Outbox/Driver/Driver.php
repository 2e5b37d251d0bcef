<?php

declare(strict_types=1);

namespace Pogod\Symfony\Outbox\Driver;

use Doctrine\DBAL;
use Doctrine\DBAL\Driver\Middleware\AbstractDriverMiddleware;
use Pogod\Symfony\Outbox\Commits;
use SensitiveParameter;

/**
 * Makes connections that tell of their commits.
 *
 * @internal
 */
final class Driver extends AbstractDriverMiddleware
{
    public function __construct(DBAL\Driver $driver, private readonly Commits $commits)
    {
        parent::__construct($driver);
    }

    public function connect(#[SensitiveParameter] array $params): DBAL\Driver\Connection
    {
        return enum_exists(DBAL\ParameterType::class)
            ? new Connection(parent::connect($params), $this->commits)
            : new Dbal3Connection(parent::connect($params), $this->commits);
    }
}
