<?php

declare(strict_types=1);

namespace Pogod\Symfony\Move;

use Closure;
use DateTimeImmutable;
use DateTimeZone;
use Doctrine\DBAL\Connection;
use Doctrine\DBAL\Connections\PrimaryReadReplicaConnection;
use Doctrine\DBAL\Exception\TableNotFoundException;
use Exception;
use PDOException;
use Pogod\Move\MovedJob;
use Pogod\Move\SqlQueue;
use Pogod\Symfony\Messenger\Payload;
use Pogod\Symfony\Transactions\DbalConnections;
use ReflectionProperty;
use RuntimeException;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;

/**
 * The table of Messenger's Doctrine transport. Its times are in UTC.
 *
 * @internal
 */
final class MessagesTable extends SqlQueue
{
    private const TIME = 'Y-m-d H:i:s';

    public readonly string $queueName;

    private readonly Connection $database;

    /** Seconds after which a worker counts as dead. */
    private readonly int $redeliverAfter;

    /** The transport has no getter for its connection. */
    public function __construct(DoctrineTransport $transport)
    {
        $connection = (new ReflectionProperty(DoctrineTransport::class, 'connection'))->getValue($transport);
        $settings = $connection->getConfiguration();
        $this->queueName = (string) $settings['queue_name'];
        $this->redeliverAfter = (int) $settings['redeliver_timeout'];

        $this->database = (new ReflectionProperty($connection, 'driverConnection'))->getValue($connection);
        $this->database->setAutoCommit(true);

        parent::__construct($settings['table_name'], 'queue_name', 'body', 'delivered_at', 'available_at, id');
    }

    public function place(): string
    {
        $settings = $this->database->getParams()['primary'] ?? $this->database->getParams();
        $address = array_intersect_key($settings, array_flip(['host', 'port', 'unix_socket', 'dbname', 'path']));

        return "the table $this->table of " . implode(':', $address);
    }

    protected function overdue(): array
    {
        return ['delivered_at < ?', gmdate(self::TIME, time() - $this->redeliverAfter)];
    }

    /** On MySQL, a message that is done may have the year 9999 until it is deleted. */
    protected function held(): array
    {
        $since = gmdate(self::TIME, time() - $this->redeliverAfter);

        return ["delivered_at >= ? AND delivered_at < '9999-01-01 00:00:00'", $since];
    }

    protected function jobOf(array $row): MovedJob
    {
        $payload = new Payload(['body' => $row['body'], 'headers' => (array) json_decode($row['headers'], true)]);
        $dueAt = new DateTimeImmutable($row['available_at'], new DateTimeZone('UTC'));

        return new MovedJob((int) $row['id'], $payload->text(), $dueAt->getTimestamp());
    }

    protected function rowOf(MovedJob $job): array
    {
        // @mago-expect analysis:possibly-undefined-string-array-index read() always gives headers
        ['body' => $body, 'headers' => $headers] = Payload::read($job->payload)->encoded;

        return [
            'body' => $body,
            'headers' => json_encode($headers, JSON_THROW_ON_ERROR),
            'created_at' => gmdate(self::TIME),
            'available_at' => gmdate(self::TIME, max(time(), (int) ceil($job->dueAt))),
        ];
    }

    protected function select(string $sql, array $values): array
    {
        return $this->run(fn (): array => $this->database->fetchAllAssociative($sql, $values));
    }

    protected function execute(string $sql, array $values): int
    {
        return $this->run(fn (): int => (int) $this->database->executeStatement($sql, $values));
    }

    /** DBAL's transactional() would hide why a commit has failed. */
    protected function transaction(Closure $work): void
    {
        try {
            $this->database->beginTransaction();
            $work();
            $this->database->commit();
        } catch (Exception $e) {
            $pdo = DbalConnections::pdoOf($this->database);
            $this->database->close();
            try {
                $pdo?->rollBack(); // the exception may keep it open
            } catch (PDOException) {
                // It has ended already.
            }

            throw $e;
        }
    }

    /**
     * @template T
     *
     * @param Closure(): T $statement
     *
     * @return T
     */
    private function run(Closure $statement): mixed
    {
        if ($this->database instanceof PrimaryReadReplicaConnection) {
            $this->database->ensureConnectedToPrimary();
        }

        try {
            return $statement();
        } catch (TableNotFoundException $e) {
            throw new RuntimeException('The Doctrine transport has no table. Create it with a migration, or run '
                . '"bin/console messenger:setup-transports".', previous: $e);
        }
    }
}
