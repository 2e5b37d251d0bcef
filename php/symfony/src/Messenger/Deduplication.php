<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Pogod\Pushes\Claim;
use Pogod\Symfony\Lock\Store;
use Symfony\Component\Lock\LockFactory;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;
use WeakMap;

/**
 * The locks that Messenger has taken for DeduplicateStamps.
 *
 * @internal
 */
final class Deduplication
{
    /** @var WeakMap<DeduplicateStamp, array{string, Claim}> a message for several transports has one claim */
    private readonly WeakMap $claims;

    /** @param (Closure(): ?LockFactory)|null $locks */
    public function __construct(private readonly ?Closure $locks)
    {
        $this->claims = new WeakMap();
    }

    public function claimOf(Envelope $envelope): ?Claim
    {
        $stamp = $envelope->last(DeduplicateStamp::class);
        $locks = $stamp && !$envelope->last(ReceivedStamp::class) ? $this->locks?->__invoke() : null;
        if ($locks === null) {
            return null;
        }

        // A stamp that is dispatched again has a new lifetime, and perhaps a new owner.
        $state = serialize($stamp->getKey());
        if (($this->claims[$stamp][0] ?? null) !== $state) {
            $this->claims[$stamp] = [$state, self::newClaim($locks, $stamp)];
        }

        return $this->claims[$stamp][1];
    }

    private static function newClaim(LockFactory $locks, DeduplicateStamp $stamp): Claim
    {
        // The message is encoded already, so its worker can release the lock only under the same owner.
        $key = clone $stamp->getKey();
        $key->setState(Store::KEEPS_OWNER, true);
        $lock = $locks->createLockFromKey($key, $stamp->getTtl(), false);

        $release = static function () use ($lock): bool {
            $isOwn = $lock->isAcquired();
            if ($isOwn) {
                $lock->release();
            }

            return $isOwn;
        };

        return new Claim((string) $key, $release, $lock->acquire(...));
    }
}
