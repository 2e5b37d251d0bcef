<?php

declare(strict_types=1);

namespace Pogod\Native;

use ReflectionFunction;
use RuntimeException;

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

    /** The id of the node that runs this PHP, or a process above it. Null: none does. */
    public static function runningNode(): ?string
    {
        return getenv('POGO_NODE') ?: null;
    }

    /** @throws RuntimeException for a function that the previous release's pogo.so lacks */
    public static function need(string $function): void
    {
        function_exists($function) || throw self::tooOldFor("$function()");
    }

    /** @throws RuntimeException for an argument that it lacks */
    public static function needArgument(string $function, string $argument): void
    {
        $known = array_column((new ReflectionFunction($function))->getParameters(), 'name');
        in_array($argument, $known, true) || throw self::tooOldFor("the argument \$$argument of $function()");
    }

    /** The previous release's pogo.so takes no reason. */
    public static function releasesWithReason(): bool
    {
        return (new ReflectionFunction('pogo_queue_release'))->getNumberOfParameters() > 3;
    }

    /** @throws RuntimeException for an old pogo.so. All say that they are 0.1.0, so only their functions tell. */
    public static function isOfPogod(): bool
    {
        if (!function_exists('pogo_websocket_publish_with') || !self::isLoaded()) {
            return false;
        }

        return function_exists('pogo_worker_follow') ?: throw new RuntimeException(
            'This PHP has the pogo.so of pogod 0.6 or earlier, but the package pogod/pogod needs that of 0.7 or later. '
                . 'Upgrade pogod, and restart the node and php-fpm.',
        );
    }

    private static function tooOldFor(string $what): RuntimeException
    {
        return new RuntimeException(
            "This PHP has the pogo.so of pogod 0.7, but the package pogod/pogod needs that of 0.8 for $what. "
                . 'Upgrade pogod, and restart the node and php-fpm.',
        );
    }
}
