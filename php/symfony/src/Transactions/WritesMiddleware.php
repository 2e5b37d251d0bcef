<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Doctrine\DBAL\Driver;
use Doctrine\DBAL\Driver\Middleware\AbstractDriverMiddleware;
use SensitiveParameter;

/**
 * Makes connections that tell of their writes.
 *
 * @internal
 */
final class WritesMiddleware implements Driver\Middleware
{
    /** @param Writes|null $writes null in an application without steps */
    public function __construct(private readonly ?Writes $writes)
    {
    }

    public function wrap(Driver $driver): Driver
    {
        if ($this->writes === null) {
            return $driver;
        }

        return new class ($driver, $this->writes) extends AbstractDriverMiddleware {
            public function __construct(Driver $driver, private readonly Writes $writes)
            {
                parent::__construct($driver);
            }

            public function connect(#[SensitiveParameter] array $params): Driver\Connection
            {
                return new WritingConnection(parent::connect($params), $this->writes);
            }
        };
    }
}
