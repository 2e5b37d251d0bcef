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
    private const TAKEN_OVER = ['app_id', 'key', 'secret', 'options', 'allowed_origins', 'max_connections'];

    public static function takeOver(Plan $plan): void
    {
        $fromEnv = Arr::except(config('broadcasting.connections.pogod'), 'driver');

        foreach (config('reverb.apps.apps', [$fromEnv]) as $app) {
            if (empty($app['app_id']) || empty($app['key']) || empty($app['secret'])) {
                throw new InvalidArgumentException('REVERB_APP_ID, REVERB_APP_KEY or REVERB_APP_SECRET is not set.');
            }

            $plan->addWebSocketApp((string) $app['app_id'], $app['key'], $app['secret'], [
                'allowed_origins' => $app['allowed_origins'] ?? null,
                'max_connections' => (int) ($app['max_connections'] ?? 0) ?: null,
            ]);

            if ($left = array_keys(array_filter(Arr::except($app, self::TAKEN_OVER)))) {
                $plan->checks[] = "Check the app {$app['app_id']}. Not taken over: " . implode(', ', $left) . '.';
            }
        }

        $plan->todo[] = 'Once browsers connect to pogod, stop reverb:start and remove laravel/reverb.';
    }
}
