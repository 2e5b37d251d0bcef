<?php

declare(strict_types=1);

namespace App;

use Doctrine\DBAL\Driver;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Doctrine\DBAL\Driver\Middleware\AbstractDriverMiddleware;
use Symfony\Component\DependencyInjection\Attribute\AutoconfigureTag;

/** Notes when the database has committed, which is before the outbox learns of it. */
#[AutoconfigureTag('doctrine.middleware')]
final class CommitClock implements Driver\Middleware
{
    public static int $last = 0;

    public function wrap(Driver $driver): Driver
    {
        return new class ($driver) extends AbstractDriverMiddleware {
            public function connect(array $params): Driver\Connection
            {
                return new class (parent::connect($params)) extends AbstractConnectionMiddleware {
                    public function commit(): void
                    {
                        parent::commit();
                        CommitClock::$last = hrtime(true);
                    }
                };
            }
        };
    }
}
