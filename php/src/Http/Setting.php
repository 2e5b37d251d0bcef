<?php

declare(strict_types=1);

namespace Pogod\Http;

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

    /** Some readers of .env fill only the arrays. */
    public static function of(#[SensitiveParameter] ?string $given, string $variable): ?string
    {
        // @mago-expect analysis:array-to-string-conversion a variable of the environment is a text
        return trim($given ?: (string) ($_ENV[$variable] ?? $_SERVER[$variable] ?? getenv($variable))) ?: null;
    }

    /** Turns off attached payloads, connections that outlive their pages, and acks that accept the next job. */
    public static function wantsSimpleHttp(): bool
    {
        return filter_var(self::$simpleHttp ?? self::of(null, 'POGOD_SIMPLE_HTTP'), FILTER_VALIDATE_BOOL);
    }
}
