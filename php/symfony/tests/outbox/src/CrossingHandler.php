<?php

namespace App;

use Closure;
use Doctrine\DBAL\Connection;
use Exception;
use PDO;
use Pogod\Symfony\Steps;
use Pogod\Tests\Transactions\Cell;
use Symfony\Component\DependencyInjection\Attribute\Autowire;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Exception\UnrecoverableMessageHandlingException;
use Symfony\Component\Messenger\MessageBusInterface;

#[AsMessageHandler]
final class CrossingHandler
{
    public function __construct(
        private Steps $steps,
        private MessageBusInterface $bus,
        #[Autowire(service: 'doctrine.dbal.default_connection')] private Connection $db,
    ) {
    }

    public function __invoke(Crossing $crossing): void
    {
        require_once __DIR__ . '/../Cell.php';
        if ($this->db->getParams()['driver'] === 'pdo_sqlite') {
            $this->db->executeStatement('pragma foreign_keys = on');
        }

        $cell = new class ($this->steps, $this->db) extends Cell {
            public MessageBusInterface $bus;

            protected function pdo(): PDO
            {
                return $this->db->getNativeConnection();
            }

            protected function transaction(Closure $work): void
            {
                $this->db->transactional($work);
            }

            protected function dispatch(string $name): void
            {
                $this->bus->dispatch(new Crossing($name));
            }
        };
        $cell->bus = $this->bus;

        try {
            $cell->run($crossing->name);
        } catch (Exception $e) {
            throw new UnrecoverableMessageHandlingException($e->getMessage(), previous: $e);
        }
    }
}
