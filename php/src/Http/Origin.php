<?php

declare(strict_types=1);

namespace Pogod\Http;

/**
 * Tells the node which page, script or remote job pushes a job, as the extension does.
 *
 * @internal
 */
final class Origin
{
    /** The node keeps less. */
    private const MOST_BYTES = 500;

    /** Returns a line of a request's head. A node that does not know it ignores it. */
    public static function header(?string $job = null): string
    {
        return 'Pogod-Origin: ' . rawurlencode(substr($job ?? self::describe(), 0, self::MOST_BYTES)) . "\r\n";
    }

    /** It leaves out the query string, where secrets often are. */
    private static function describe(): string
    {
        $method = self::server('REQUEST_METHOD');
        if (PHP_SAPI === 'cli' || $method === '') {
            return 'command ' . basename(self::server('SCRIPT_FILENAME'));
        }
        $uri = self::server('REQUEST_URI');

        return "page $method " . substr($uri, 0, strcspn($uri, '?#'));
    }

    private static function server(string $name): string
    {
        return is_string($_SERVER[$name] ?? null) ? $_SERVER[$name] : '';
    }
}
