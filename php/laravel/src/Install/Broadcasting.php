<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use Illuminate\Support\Str;

/**
 * Makes pogod the broadcaster, with a [[websocket.app]].
 *
 * @internal
 */
final class Broadcasting
{
    /** Laravel 11 renamed the variable, but an upgraded application may have kept its file. */
    private const VARIABLES = ['BROADCAST_CONNECTION', 'BROADCAST_DRIVER'];

    /** Takes over unless browsers may be connected to another server. */
    public static function offer(Plan $plan): void
    {
        $current = config('broadcasting.default');
        if (in_array($current, [null, 'null', 'log', 'pogod'], true)) {
            self::takeOver($plan);
        } else {
            $option = $current === 'reverb' ? '--reverb' : '--broadcasting';
            $plan->notes[] = "Broadcasting stays with $current. To move it to pogod, run pogod:install $option.";
        }
    }

    public static function takeOver(Plan $plan): void
    {
        $current = config('broadcasting.default');
        if ($current === 'reverb' || ($current === 'pogod' && filled(config('reverb.apps.apps.0.secret')))) {
            self::takeOverReverb($plan);

            return;
        }

        // A new checkout has the app in pogod.toml, but not in its .env.
        $written = fn (string $key): ?string => collect(Toml::of($plan->toml)->get('[[websocket.app]]', $key))
            ->first(fn (string $value): bool => !str_contains($value, '${'));
        $app = config('broadcasting.connections.pogod');
        $id = $app['app_id'] ?: $plan->env['REVERB_APP_ID'] = $written('id') ?? 'laravel';
        $key = $app['key'] ?: $plan->env['REVERB_APP_KEY'] = $written('key') ?? Str::random(20);
        $secret = $app['secret'] ?: $plan->env['REVERB_APP_SECRET'] = self::secretOf((string) $id);

        $plan->addWebSocketApp((string) $id, $key, $secret);
        self::choose($plan);
    }

    public static function takeOverReverb(Plan $plan): void
    {
        Reverb::takeOver($plan);
        self::choose($plan);
    }

    private static function choose(Plan $plan): void
    {
        $current = config('broadcasting.default');
        if ($current === 'pogod') {
            return;
        }

        $variable = (new ConfigFile('broadcasting'))->variableOfDefault(self::VARIABLES);
        if ($variable === null) {
            $plan->todo[] = "To broadcast with pogod, write 'default' => 'pogod' in config/broadcasting.php.";
        } else {
            $plan->choose($variable, 'pogod', 'broadcasting.default');
            $plan->testEnv[$variable] = $current === 'log' ? 'log' : 'null';
        }

        $plan->todo[] = PagesSetup::areServed($plan->toml)
            ? "Give Echo the host and port of pogod's pages, and build the assets again."
            : 'Let nginx pass the WebSockets at /app/ to [websocket] listen, by default 127.0.0.1:8081. '
                . 'If Echo needs another address or key for that, build the assets again.';
    }

    private static function secretOf(string $id): string
    {
        $path = base_path(Plan::secretFileOf($id));
        $known = File::exists($path) ? File::get($path) : '';

        return preg_match('/^\w+$/D', $known) ? $known : Str::random(40);
    }
}
