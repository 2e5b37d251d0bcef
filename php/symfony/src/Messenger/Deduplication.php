<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Exception;
use Symfony\Component\Lock\LockFactory;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;

/**
 * The locks that Messenger takes for DeduplicateStamps. One without its message would drop other messages.
 *
 * @internal
 */
final class Deduplication
{
    public const WARNING = 'the lock of its DeduplicateStamp drops other messages before the commit, and outlives a '
        . 'kill. Use a UniqueKeyStamp.';

    /** @param (Closure(): ?LockFactory)|null $locks */
    public function __construct(private readonly ?Closure $locks)
    {
    }

    /** What releases the lock of a message that is being sent, or null if it has none. That does not throw. */
    public function releaseOf(Envelope $envelope): ?Closure
    {
        $stamp = $envelope->last(DeduplicateStamp::class);
        $locks = $stamp && !$envelope->last(ReceivedStamp::class) ? $this->locks?->__invoke() : null;
        if ($locks === null) {
            return null;
        }

        // @mago-expect analysis:possible-method-access-on-null(2) without a stamp, there are no locks
        $lock = $locks->createLockFromKey($stamp->getKey(), $stamp->getTtl(), false);

        return static function () use ($lock): void {
            try {
                if ($lock->isAcquired()) {
                    $lock->release();
                }
            } catch (Exception $e) {
                error_log("the lock of a message that was not sent stays until its time ends: {$e->getMessage()}");
            }
        };
    }
}
