<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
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
        self::choose($plan, self::encrypting([$current]));
    }

    public static function takeOverReverb(Plan $plan): void
    {
        Reverb::takeOver($plan);
        self::choose($plan, self::encrypting([config('broadcasting.default'), 'reverb']));
    }

    /**
     * A key counts even without a value, which only the server's .env may have.
     *
     * @param list<?string> $connections
     * @return ?string the first of them that has a key for encrypted channels
     */
    private static function encrypting(array $connections): ?string
    {
        return Arr::first($connections, function (?string $name): bool {
            $options = (array) config("broadcasting.connections.$name.options");

            return Arr::hasAny($options, ['encryption_master_key_base64', 'encryption_master_key']);
        });
    }

    /** The broadcaster "pogod" does not encrypt. So a connection that does stays, and publishes to pogod over HTTP. */
    private static function choose(Plan $plan, ?string $encrypting): void
    {
        $isChosen = config('broadcasting.default') === 'pogod';
        if ($encrypting !== null) {
            self::keep($plan, $encrypting);
        } elseif (!$isChosen) {
            self::choosePogod($plan);
        }

        if (!$isChosen) {
            $plan->todo[] = PagesSetup::areServed($plan->toml)
                ? "Give Echo the host and port of pogod's pages, and build the assets again."
                : 'Let nginx pass the WebSockets at /app/ to [websocket] listen, by default 127.0.0.1:8081. '
                    . 'If Echo needs another address or key for that, build the assets again.';
        }
    }

    private static function keep(Plan $plan, string $connection): void
    {
        if (config('broadcasting.default') === 'pogod') {
            $plan->urgent[] = "The connection $connection has a key for encrypted channels, and the broadcaster pogod "
                . "does not encrypt. If you use such channels, broadcast with $connection again.";
        } else {
            $plan->notes[] = "The broadcaster is not changed, because the connection $connection has a key for "
                . 'encrypted channels, and the broadcaster pogod does not encrypt.';
        }

        $plan->todo[] = "Give the connection $connection in config/broadcasting.php the id, key and secret of the "
            . "[[websocket.app]], and the host, port and scheme of pogod's pages or of [websocket] listen. "
            . 'It needs the package pusher/pusher-php-server, so require that in composer.json.';
    }

    private static function choosePogod(Plan $plan): void
    {
        $current = config('broadcasting.default');
        $variable = (new ConfigFile('broadcasting'))->variableOfDefault(self::VARIABLES);
        if ($variable === null) {
            $plan->todo[] = "To broadcast with pogod, write 'default' => 'pogod' in config/broadcasting.php.";
        } else {
            $plan->choose($variable, 'pogod', 'broadcasting.default');
            $plan->testEnv[$variable] = $current === 'log' ? 'log' : 'null';
        }
    }

    private static function secretOf(string $id): string
    {
        $path = base_path(Plan::secretFileOf($id));
        $known = File::exists($path) ? File::get($path) : '';

        return preg_match('/^\w+$/D', $known) ? $known : Str::random(40);
    }
}
