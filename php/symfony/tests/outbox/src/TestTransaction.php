<?php

declare(strict_types=1);

namespace App;

use Doctrine\DBAL\Driver;
use Doctrine\DBAL\Driver\Middleware\AbstractConnectionMiddleware;
use Doctrine\DBAL\Driver\Middleware\AbstractDriverMiddleware;
use Symfony\Component\DependencyInjection\Attribute\AutoconfigureTag;

/** With TEST_TRANSACTION, all is in one transaction that never commits, as with DAMADoctrineTestBundle. */
#[AutoconfigureTag('doctrine.middleware', ['priority' => 100])]
final class TestTransaction implements Driver\Middleware
{
    public function wrap(Driver $driver): Driver
    {
        return !isset($_SERVER['TEST_TRANSACTION']) ? $driver : new class ($driver) extends AbstractDriverMiddleware {
            public function connect(array $params): Driver\Connection
            {
                $connection = parent::connect($params);
                $connection->beginTransaction();

                return new class ($connection) extends AbstractConnectionMiddleware {
                    public function beginTransaction(): void
                    {
                        $this->exec('SAVEPOINT test');
                    }

                    public function commit(): void
                    {
                        $this->exec('RELEASE SAVEPOINT test');
                    }
                };
            }
        };
    }
}
