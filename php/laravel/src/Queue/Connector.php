<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Connectors\ConnectorInterface;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Settings\Parse;

/** Makes the connections of config/queue.php whose driver is "pogod". */
final class Connector implements ConnectorInterface
{
    public static function drives(?string $connection): bool
    {
        return QueueConfig::isPogod($connection);
    }

    public function connect(array $config): PogodQueue
    {
        // A duration: how long an idle `queue:work` waits for a job in one request. It is at most 20 seconds, or 3
        // with an outbox, and 0 means that limit. If it is not set, `--sleep` counts.
        $blockFor = $config['block_for'] ?? null;

        return new PogodQueue(
            $config['queue'] ?? 'default',
            Parse::isOn($config['after_commit'] ?? false),
            Parse::seconds($blockFor),
            $config['work_ahead'] ?? null,
        );
    }
}
