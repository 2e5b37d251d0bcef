<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Connectors\ConnectorInterface;

/** Makes the connections of config/queue.php whose driver is "pogod". */
final class Connector implements ConnectorInterface
{
    public static function drives(?string $connection): bool
    {
        return config("queue.connections.$connection.driver") === 'pogod';
    }

    public function connect(array $config): PogodQueue
    {
        return new PogodQueue(
            $config['queue'] ?? 'default',
            (bool) ($config['after_commit'] ?? false),
            is_numeric($config['block_for'] ?? null) ? (float) $config['block_for'] : null,
        );
    }
}
