<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * The way through pogo.so, which may be older than this package.
 *
 * @internal
 */
final class Extension implements Driver
{
    public static function isLoaded(): bool
    {
        return extension_loaded('pogo');
    }

    /** Whether no call needs HTTP. */
    public static function isComplete(): bool
    {
        return self::has('lock_acquire') && self::has('outbox');
    }

    public static function has(string $name): bool
    {
        return function_exists("pogo_$name") && self::isLoaded();
    }

    /** @param list<mixed> $arguments */
    public static function takes(string $name, array $arguments): bool
    {
        $isPauseWithEnd = $name === 'queue_pause' && count($arguments) > 1;

        return self::has($isPauseWithEnd ? 'queue_postpone' : $name); // these two came together
    }

    public function call(string $name, array $arguments): string|int
    {
        Collector::noteCall($name, $arguments);

        return ("pogo_$name")(...$arguments);
    }
}
