<?php

declare(strict_types=1);

namespace Pogod\Settings;

use SensitiveParameter;

/**
 * A setting that an argument gives, or else a variable of the environment.
 *
 * @internal
 */
final class Setting
{
    /** POGOD_SIMPLE_HTTP, from a framework whose cached configuration hides .env. */
    public static mixed $simpleHttp = null;

    public static function of(#[SensitiveParameter] ?string $given, string $variable): ?string
    {
        return trim($given ?: self::variable($variable)) ?: null;
    }

    /** Some readers of .env fill only the arrays. */
    public static function variable(string $name): string
    {
        // @mago-expect analysis:array-to-string-conversion a variable of the environment is a text
        return (string) ($_ENV[$name] ?? $_SERVER[$name] ?? getenv($name));
    }

    /**
     * POGOD_SIMPLE_HTTP: a switch, for a proxy or a firewall that blocks pogod's calls. It turns off attached payloads,
     * connections that outlive their pages, and acks that accept the next job.
     */
    public static function wantsSimpleHttp(): bool
    {
        return filter_var(self::$simpleHttp ?? self::of(null, 'POGOD_SIMPLE_HTTP'), FILTER_VALIDATE_BOOL);
    }

    /** Null if the client understands its settings. */
    public static function mistake(): ?string
    {
        return Kind::OnOff->mistake('POGOD_SIMPLE_HTTP', self::$simpleHttp ?? self::of(null, 'POGOD_SIMPLE_HTTP'));
    }
}
