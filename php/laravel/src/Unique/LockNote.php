<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Pogod\Laravel\Cache\CacheStores;
use Pogod\Laravel\Cache\Names;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\RawPayload;

/**
 * Says in a unique job's payload that its lock is in pogod. Laravel frees the lock in the worker's own cache store,
 * which may be another around a switch of stores. The lock would then stay, and drop every later dispatch.
 *
 * @internal
 */
final class LockNote
{
    private const MEMBER = 'pogodLock';

    public static function addTo(string $payload, PogodLock $lock, string $owner): string
    {
        return RawPayload::with($payload, self::MEMBER, [$lock->key(), Names::owner($owner)]);
    }

    /** The owner under which a job frees its lock, if that is in pogod. */
    public static function ownerOf(CurrentJob $job): ?string
    {
        return $job->payload()[self::MEMBER][1] ?? null;
    }

    /** Frees the lock of a job, unless the worker's own store does that. */
    public static function release(CurrentJob $job): void
    {
        $note = $job->payload()[self::MEMBER] ?? null;
        if ($note !== null && !CacheStores::isOurs(config('cache.default'))) {
            // @mago-expect analysis:too-few-arguments the array has the arguments
            Node::store()->release(...$note);
        }
    }
}
