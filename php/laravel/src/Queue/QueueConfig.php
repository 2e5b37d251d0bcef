<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

/**
 * Reads config/queue.php, without opening a connection.
 *
 * @internal
 */
final class QueueConfig
{
    /** @return list<string> */
    public static function pogodConnections(): array
    {
        $names = array_map(strval(...), array_keys(config('queue.connections')));

        return array_values(array_filter($names, Connector::drives(...)));
    }

    /** The queue of a connection's jobs that name none. */
    public static function queueOf(string $connection): string
    {
        return (string) config("queue.connections.$connection.queue") ?: 'default';
    }
}
