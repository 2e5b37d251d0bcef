<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Bus\Dispatcher;
use Illuminate\Cache\Lock;
use Illuminate\Contracts\Bus\Dispatcher as Bus;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Key;
use Pogod\Scopes\BlockScope;
use Pogod\Scopes\Scopes;

/**
 * A lock that the push of its job takes, in the same commit. There is never one without the other, so nothing must be
 * undone, whatever becomes of the push or of this process.
 *
 * @internal
 */
final class CarriedLock
{
    /** @var array<string, string> the owners of those whose pushes have no answer yet, by pogod's names */
    private static array $underWay = [];

    public function __construct(private readonly PogodLock $lock)
    {
    }

    /**
     * Whether this very job will be pushed, at once or by together(). A transaction or a step needs the lock sooner.
     *
     * @param string|null $wait see PushWait
     */
    public static function suits(object $job, ?string $wait): bool
    {
        return ($wait === null || $wait === BlockScope::class)
            && Caller::locksForDispatch()
            && app(Bus::class)::class === Dispatcher::class
            && !method_exists($job, 'queue')
            && Key::of($job) === null
            && !ChildMark::isPushing()
            && StepWatch::ofRunningStep() === null
            && !PushWait::isForCommit($job);
    }

    /** Whether a push of this process is about to take that lock. */
    public static function isUnderWay(PogodLock $lock): bool
    {
        return isset(self::$underWay[$lock->key()]);
    }

    /** Sends such a push if together() holds it, for a call that must find the lock taken. */
    public static function flush(Lock $lock): void
    {
        if ($lock instanceof PogodLock && self::isUnderWay($lock)) {
            Scopes::flush();
        }
    }

    /** @return array<string, mixed> the options of the push */
    public function begin(): array
    {
        self::$underWay[$this->lock->key()] = (string) $this->lock->owner();

        return ['lock' => $this->lock->asOption()];
    }

    /** The push has its answer, or is given up. */
    public function end(): void
    {
        if ((self::$underWay[$this->lock->key()] ?? null) === $this->lock->owner()) {
            unset(self::$underWay[$this->lock->key()]);
        }
    }
}
