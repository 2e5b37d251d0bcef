<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Pogod\Client;
use Pogod\Http\Api;
use Pogod\Node\Extension;
use Pogod\Node\Gateway;

/**
 * How a PHP without pogo.so reaches pogod.
 *
 * services.pogod has the client's url, token, token_file, authority and timeout, and config:cache keeps them. Files
 * are relative to the application.
 *
 * @internal
 */
final class WithoutExtension
{
    /** @var array{mixed, Gateway}|null the last one, with the settings that it was made of */
    private static ?array $node = null;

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

    /** It uses the extension where it can. */
    public static function node(): Gateway
    {
        // The scheduler asks before the application has booted.
        $settings = Extension::isComplete() || !app()->bound('config') ? null : [config('services.pogod'), base_path()];
        if (self::$node === null || self::$node[0] !== $settings) {
            $client = $settings === null ? new Client() : self::newClient();
            self::$node = [$settings, $client->node()];
        }

        return self::$node[1];
    }

    /** Null if the extension is loaded. */
    public static function client(): ?Client
    {
        return Extension::isLoaded() ? null : self::newClient();
    }

    /** Null if PHP has that native function. An older extension may lack it. */
    public static function clientFor(string $function): ?Client
    {
        return function_exists($function) ? null : self::newClient();
    }

    /** HTTP to the node that a push would reach. The extension knows only the socket. */
    public static function api(float $timeout): Api
    {
        $config = Extension::isLoaded() ? [] : array_filter(config('services.pogod')) + self::settings();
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

    /** Pages and commands have different working directories. */
    private static function path(?string $file): ?string
    {
        return !$file || preg_match('~^([a-z]:)?[/\\\\]~i', $file) ? $file : base_path($file);
    }
}
