<?php

declare(strict_types=1);

namespace Pogod\Native;

/**
 * The calls of a [[worker]]'s script about its own process. stubs/pogo-frameworks.php describes them.
 *
 * @internal
 */
final class Script
{
    /** False: the script is to end. In a reload, the first call returns when the new workers take over. */
    public static function sleep(float $seconds): bool
    {
        return pogo_worker_sleep($seconds);
    }

    /** Tells the node of the framework's signal to restart. False: this script's code is older than that. */
    public static function revision(string $revision): bool
    {
        return pogo_worker_revision($revision);
    }

    /**
     * Lets the worker also serve the queue to which each of its own is forwarded.
     *
     * @param array<array-key, string> $forwards
     */
    public static function follow(array $forwards): void
    {
        pogo_worker_follow($forwards);
    }

    public static function onSignal(callable $handler): void
    {
        pogo_worker_on_signal($handler);
    }

    /** What keeps this PHP from being a framework's [[worker]], or null. */
    public static function obstacle(string $command): ?string
    {
        return Extension::isOfPogod()
            ? null
            : "This script is for a [[worker]] of pogod.toml. Elsewhere, run \"$command\".";
    }
}
