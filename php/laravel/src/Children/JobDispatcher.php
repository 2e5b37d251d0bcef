<?php

declare(strict_types=1);

namespace Pogod\Laravel\Children;

use Illuminate\Bus\DebounceLock;
use Illuminate\Contracts\Bus\Dispatcher as Bus;
use Illuminate\Contracts\Mail\Mailable;
use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Foundation\Bus\PendingDispatch;
use Illuminate\Notifications\Notification;
use Illuminate\Support\Testing\Fakes\BusFake;
use Illuminate\Support\Testing\Fakes\QueueFake;
use Pogod\Children\Dispatcher;
use Pogod\Laravel\Reports\Result;
use Pogod\Laravel\Steps\Destination;
use Pogod\Scopes\Scopes;
use Pogod\Scopes\StepScope;
use Pogod\Steps\StepException;

/**
 * Makes children of Laravel's jobs. They take the way of dispatch(), so they get their locks, routes and Context.
 *
 * @internal
 */
final class JobDispatcher implements Dispatcher
{
    /** Marks the payload of a child, for queue:retry, which may have only a row of Laravel's table. */
    public const MEMBER = 'pogodChild';

    /** Its value, with which the node tells of the parent's time-out also without failed_to. */
    public const NOTIFY = 'notify';

    /** @param bool $isOnPogod whether pogod runs the parent; if not, its children go to no connection */
    public function __construct(private readonly bool $isOnPogod)
    {
    }

    /** Whether a job that is dispatched now is a child. */
    public static function isPushing(): bool
    {
        return Scopes::step()?->kind === 'children';
    }

    public function refusalOf(mixed $child): ?string
    {
        return match (true) {
            $child instanceof PendingDispatch =>
                'dispatches itself: write new ' . class_basename(self::jobOf($child)) . '(...), without dispatch()',
            !$child instanceof ShouldQueue, $child instanceof Mailable, $child instanceof Notification =>
                'must be a job with ShouldQueue, and is ' . get_debug_type($child),
            // @mago-expect analysis:non-existent-property Queueable adds it
            !empty($child->chained) => 'has a chain, for which its parent would not wait: give it steps instead',
            self::isDebounced($child) => 'is debounced, so another dispatch could drop it',
            $this->isOnPogod && !Destination::isPogod($child) => 'goes to another driver than pogod',
            default => null,
        };
    }

    public function push(mixed $child, StepScope $step): void
    {
        $before = $step->countHeld();
        dispatch($child);

        if ($child instanceof ShouldBeUnique && $step->countHeld() === $before) {
            throw new StepException("children \"$step->name\": another job has the unique lock of a " . $child::class);
        }
    }

    public function run(mixed $child): mixed
    {
        if (!self::isFaked($child)) {
            return InlineQueue::run($child)->result();
        }
        app(Bus::class)->dispatch($child);

        return null;
    }

    public function open(mixed $kept): mixed
    {
        return Result::decrypt($kept);
    }

    private static function jobOf(PendingDispatch $dispatch): object
    {
        // call() binds the closure to another object.
        // @mago-expect analysis:invalid-return-statement,non-existent-property
        return (fn (): object => $this->job)->call($dispatch);
    }

    private static function isDebounced(object $job): bool
    {
        static $canDebounce;
        $canDebounce ??= class_exists(DebounceLock::class);

        return $canDebounce && app(DebounceLock::class)->getDebounceDelay($job) !== null;
    }

    /** A test may fake only some classes. */
    private static function isFaked(object $job): bool
    {
        // @mago-expect analysis:non-existent-method call() binds the closure to another object
        $takesJob = fn (): bool => $this->shouldFakeJob($job);

        return (app(Bus::class) instanceof BusFake && $takesJob->call(app(Bus::class)))
            || (app('queue') instanceof QueueFake && $takesJob->call(app('queue')));
    }
}
