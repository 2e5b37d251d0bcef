<?php

namespace App;

use Doctrine\DBAL\DriverManager;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\Connection;
use Symfony\Component\Messenger\Bridge\Doctrine\Transport\DoctrineTransport;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportFactoryInterface;

/** Makes Doctrine's transport for sqlite://QUEUE, in place of DoctrineBundle. */
final class SqliteFactory implements TransportFactoryInterface
{
    public static function database(): \Doctrine\DBAL\Connection
    {
        static $database;
        if ($database === null) {
            $database = DriverManager::getConnection(['driver' => 'pdo_sqlite', 'path' => 'var/messages.sqlite']);
            $database->executeStatement('PRAGMA synchronous = OFF');
        }

        return $database;
    }

    public function createTransport(string $dsn, array $options, SerializerInterface $serializer): DoctrineTransport
    {
        $connection = new Connection(['queue_name' => parse_url($dsn, PHP_URL_HOST)], self::database());

        return new DoctrineTransport($connection, $serializer);
    }

    public function supports(string $dsn, array $options): bool
    {
        return str_starts_with($dsn, 'sqlite://');
    }
}
