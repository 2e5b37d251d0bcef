<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * The variables that stand for the options of queue:work, and for those of the connection.
 *
 * @internal
 */
final class Settings
{
    public const QUEUE_VARIABLE = 'POGOD_DEFAULT_QUEUE';
    public const AFTER_COMMIT_VARIABLE = 'POGOD_AFTER_COMMIT';
    public const LEASE_VARIABLE = 'POGOD_LEASE_WITHOUT_TIMEOUT';

    /** @return array<string, mixed> what the environment says, for the configuration: config:cache hides .env */
    public static function given(): array
    {
        return [
            'backoff' => env('QUEUE_BACKOFF'),
            'force' => env('QUEUE_FORCE'),
            'memory' => env('QUEUE_MEMORY'),
            'restore_config' => env('QUEUE_RESTORE_CONFIG'),
            'sleep' => env('QUEUE_SLEEP'),
            'tries' => env('QUEUE_TRIES'),
        ];
    }

    /** The worker's own env goes first. */
    public static function get(string $name): mixed
    {
        return self::given()[$name] ?? config("queue.connections.pogod.worker.$name");
    }
}
