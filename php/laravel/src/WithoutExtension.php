<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Client;
use Pogod\Http\Api;

/**
 * How a PHP without pogo.so reaches pogod.
 *
 * Composer installs this package alone from its path, so it cannot require pogod/pogod, which has the client. With the
 * extension it calls the native functions, and only the dashboard needs HTTP. Steps are in pogod/pogod too.
 *
 * services.pogod has the client's url, token, token_file, authority and timeout, and config:cache keeps them. Files
 * are relative to the application.
 *
 * @internal
 */
final class WithoutExtension
{
    /** Where the client is if Composer does not know it: in this package's archive, or beside it in a checkout. */
    private const SOURCES = ['/client', '/../src'];

    /** @return array<string, string|null> what the environment says, for the configuration: config:cache hides .env */
    public static function settings(): array
    {
        return [
            'url' => env('POGOD_URL'),
            'token' => env('POGOD_TOKEN'),
            'token_file' => env('POGOD_TOKEN_FILE'),
            'authority' => env('POGOD_ADMIN_CA'),
        ];
    }

    /** Null if the extension is loaded. */
    public static function client(): ?Client
    {
        return extension_loaded('pogo') ? null : self::newClient();
    }

    /** Null if PHP has that native function. An older extension may lack it. */
    public static function clientFor(string $function): ?Client
    {
        return function_exists($function) ? null : self::newClient();
    }

    /** HTTP to the node that a push would reach. The extension knows only the socket. */
    public static function api(float $timeout): Api
    {
        self::loadClient();
        $config = extension_loaded('pogo') ? [] : array_filter(config('services.pogod')) + self::settings();
        $setting = fn (string $name): ?string => trim((string) ($config[$name] ?? '')) ?: null;

        return new Api(
            $setting('url'),
            $setting('token'),
            self::path($setting('token_file')),
            self::path($setting('authority')),
            base_path(),
            $timeout,
        );
    }

    /** It uses the extension where it can. */
    public static function newClient(): Client
    {
        self::loadClient();
        $config = config('services.pogod');

        return new Client(
            $config['url'] ?? null,
            $config['token'] ?? null,
            self::path($config['token_file'] ?? null),
            self::path($config['authority'] ?? null),
            base_path(),
            (float) ($config['timeout'] ?? 30),
        );
    }

    /** Lets PHP find the classes of pogod/pogod: the client, and those of steps. */
    public static function loadClient(): void
    {
        if (class_exists(Client::class)) {
            return;
        }

        $source = collect(self::SOURCES)
            ->map(fn (string $place) => dirname(__DIR__) . $place)
            ->first(fn (string $directory) => is_file("$directory/Client.php"));
        $source ?? throw new PogodException(
            'This PHP cannot talk to pogod. Require pogod/pogod, or run `pogod php artisan ...`, or load pogo.so.',
            PogodException::UNAVAILABLE,
        );

        spl_autoload_register(function (string $class) use ($source): void {
            $file = $source . strtr(substr($class, strlen('Pogod')), '\\', '/') . '.php';
            if (str_starts_with($class, 'Pogod\\') && is_file($file)) {
                require $file;
            }
        });
    }

    /** Loads a class that an older pogod/pogod lacks. */
    public static function require(string $class): void
    {
        self::loadClient();
        if (!class_exists($class)) {
            throw new PogodException(
                'The package pogod/laravel is newer than pogod/pogod: upgrade that too.',
                PogodException::UNAVAILABLE,
            );
        }
    }

    /** Pages and commands have different working directories. */
    private static function path(?string $file): ?string
    {
        return !$file || preg_match('~^([a-z]:)?[/\\\\]~i', $file) ? $file : base_path($file);
    }
}
