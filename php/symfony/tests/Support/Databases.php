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
        $name = $server->create();

        return ['driver' => "pdo_$kind", 'user' => $server->user] + match ($kind) {
            'sqlite' => ['path' => $name],
            'mysql' => ['unix_socket' => $server->socket(), 'dbname' => $name],
            'pgsql' => ['host' => $server->dir, 'dbname' => $name],
        };
    }
}
