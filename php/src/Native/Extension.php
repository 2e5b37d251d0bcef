<?php

declare(strict_types=1);

namespace Pogod\Native;

/**
 * Whether this PHP has pogo.so.
 *
 * @internal
 */
final class Extension
{
    /** Another extension may have the same name. */
    public static function isLoaded(): bool
    {
        return extension_loaded('pogo');
    }

    public static function isOfPogod(): bool
    {
        return function_exists('pogo_websocket_publish_with') && self::isLoaded();
    }
}
