<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Support\Facades\DB;
use Pogod\Tests\DatabaseServer;

/** Real databases, as Laravel's connections. */
final class Databases
{
    /** @return array<string, mixed> the settings of a connection to a new database */
    public static function create(string $kind): array
    {
        $server = DatabaseServer::of($kind);

        return self::settingsOf($server, $server->create());
    }

    /** @return array<string, mixed> */
    public static function settingsOf(DatabaseServer $server, string $name): array
    {
        return ['driver' => $server->kind, 'database' => $name, 'username' => $server->user] + match ($server->kind) {
            'sqlite' => [],
            'mysql' => ['unix_socket' => $server->socket(), 'charset' => 'utf8mb4'],
            'pgsql' => ['host' => $server->dir],
        };
    }

    /** Makes the table of the outbox. */
    public static function migrate(string $connection): void
    {
        DB::usingConnection($connection, (require __DIR__ . '/../../stubs/outbox-migration.php')->up(...));
    }
}
