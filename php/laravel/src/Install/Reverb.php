<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
use InvalidArgumentException;

/**
 * Makes a [[websocket.app]] of each application in config/reverb.php.
 *
 * @internal
 */
final class Reverb
{
    private const TAKEN_OVER = [
        'app_id', 'key', 'secret', 'options', 'allowed_origins', 'max_connections',
        'activity_timeout', 'max_message_size', 'accept_client_events_from', 'rate_limiting',
    ];

    public static function takeOver(Plan $plan): void
    {
        $fromEnv = Arr::except(config('broadcasting.connections.pogod'), 'driver');
        $apps = config('reverb.apps.apps', [$fromEnv]);

        // The limits of a hub that is there already may be somebody's choice.
        if (Toml::of($plan->toml)->has('[[websocket.app]]')) {
            $plan->checks[] = 'What pogod.toml has keeps its limits, which may be lower than those of Reverb. '
                . "The log and the dashboard's page Channels name each limit that refuses something.";
        } elseif ($apps) {
            ReverbLimits::addToHub($plan, $apps);
        }

        foreach ($apps as $app) {
            if (empty($app['app_id']) || empty($app['key']) || empty($app['secret'])) {
                throw new InvalidArgumentException('REVERB_APP_ID, REVERB_APP_KEY or REVERB_APP_SECRET is not set.');
            }

            $isAdded = $plan->addWebSocketApp((string) $app['app_id'], $app['key'], $app['secret'], [
                'allowed_origins' => $app['allowed_origins'] ?? null,
                'max_connections' => (int) ($app['max_connections'] ?? 0) ?: null,
            ] + ReverbLimits::ofApp($app));
            if ($isAdded) {
                ReverbLimits::tellOfApp($plan, $app);
            }

            if ($left = array_keys(array_filter(Arr::except($app, self::TAKEN_OVER)))) {
                $plan->checks[] = "Check the app {$app['app_id']}. Not taken over: " . implode(', ', $left) . '.';
            }
        }

        if (filled(config('reverb.servers.reverb.path'))) {
            $plan->todo[] = 'pogod has no REVERB_SERVER_PATH. Remove that prefix from the paths that Echo and the '
                . 'broadcaster use, or let a proxy remove it.';
        }
        $plan->todo[] = 'Once browsers connect to pogod, stop reverb:start and remove laravel/reverb.';
    }
}
