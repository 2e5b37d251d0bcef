<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * The calls of a [[worker]]'s script about its own process. stubs/pogo-frameworks.php describes them.
 *
 * @internal
 */
final class Script
{
    /** @return array<string, mixed>|null the delivery that the node offers now */
    public static function offer(): ?array
    {
        return json_decode(pogo_worker_wait(0), true) ?: null;
    }

    /** Begins the attempt of the offer. It lasts until the next wait. */
    public static function start(): void
    {
        frankenphp_handle_request(static fn (): null => null);
    }

    /** Sleeps until a job is offered. False: the script is to end. */
    public static function awaitOffer(float $seconds): bool
    {
        return pogo_worker_wait($seconds) !== 'false';
    }

    /** False: the script is to end. In a reload, the first call returns when the new workers take over. */
    public static function sleep(float $seconds): bool
    {
        return pogo_worker_sleep($seconds);
    }

    /** Keeps the running delivery past the next wait. False: the script may hold no more. */
    public static function keep(): bool
    {
        return pogo_worker_keep();
    }

    /** Tells the node of the framework's signal to restart. False: this script's code is older than that. */
    public static function revision(string $revision): bool
    {
        return pogo_worker_revision($revision);
    }

    public static function onSignal(callable $handler): void
    {
        pogo_worker_on_signal($handler);
    }
}
