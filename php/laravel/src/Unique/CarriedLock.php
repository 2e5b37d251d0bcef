<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Bus\Dispatcher;
use Illuminate\Contracts\Bus\Dispatcher as Bus;
use Pogod\Laravel\Cache\LocksUnderWay;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Key;
use Pogod\Scopes\BlockScope;

/**
 * A lock that the push of its job takes, in the same commit. There is never one without the other, so nothing must be
 * undone, whatever becomes of the push or of this process.
 *
 * @internal
 */
final class CarriedLock
{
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

    /** @return array<string, mixed> the options of the push */
    public function begin(): array
    {
        LocksUnderWay::add($this->lock);

        return ['lock' => $this->lock->asOption()];
    }

    /** The push has its answer, or is given up. */
    public function end(): void
    {
        LocksUnderWay::remove($this->lock);
    }
}
