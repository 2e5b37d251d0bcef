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
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Payload\Destination;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Scopes\StepScope;
use Pogod\Steps\StepException;

/**
 * Makes children of Laravel's jobs. They take the way of dispatch(), so they get their locks, routes and Context.
 *
 * @internal
 */
final class JobDispatcher implements Dispatcher
{
    /** @var array<string, true> the classes that are noted as heirs of encryption */
    private array $heirs = [];

    /** @param bool $isOnPogod whether pogod runs the parent; if not, its children go to no connection */
    public function __construct(private readonly bool $isOnPogod)
    {
    }

    public function refusalOf(mixed $child): ?string
    {
        return match (true) {
            $child instanceof PendingDispatch =>
                'dispatches itself: write new ' . class_basename(Internals::jobOf($child))
                    . '(...), without dispatch()',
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
        if (!isset($this->heirs[$child::class]) && Key::of($child) !== null && EncryptedResults::areNeededByChild()) {
            EncryptedResults::noteHeir($child::class);
            $this->heirs[$child::class] = true;
        }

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
        return EncryptedResults::open($kept);
    }

    private static function isDebounced(object $job): bool
    {
        static $canDebounce;
        $canDebounce ??= class_exists(DebounceLock::class);

        return $canDebounce && app(DebounceLock::class)->getDebounceDelay($job) !== null;
    }

    private static function isFaked(object $job): bool
    {
        [$bus, $queues] = [app(Bus::class), app('queue')];

        return ($bus instanceof BusFake && Internals::fakes($bus, $job))
            || ($queues instanceof QueueFake && Internals::fakes($queues, $job));
    }
}
