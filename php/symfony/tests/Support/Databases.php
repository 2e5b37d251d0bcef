<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests\Support;

use Pogod\Tests\DatabaseServer;

/** Databases for the application in ../outbox. */
final class Databases
{
    /** @return array<string, mixed> DBAL's parameters of an empty database */
    public static function create(string $kind): array
    {
        $server = DatabaseServer::of($kind);

        return self::parametersOf($server, $server->create());
    }

    /** @return array<string, mixed> */
    public static function parametersOf(DatabaseServer $server, string $name): array
    {
        return ['driver' => "pdo_$server->kind", 'user' => $server->user] + match ($server->kind) {
            'sqlite' => ['path' => $name],
            'mysql' => ['unix_socket' => $server->socket(), 'dbname' => $name],
            'pgsql' => ['host' => $server->dir, 'dbname' => $name],
        };
    }
}
