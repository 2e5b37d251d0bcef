<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Closure;
use Illuminate\Queue\Jobs\SyncJob;
use LogicException;
use PHPUnit\Framework\Assert;
use Pogod\Laravel\Children\InlineChild;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Steps\Handler;
use Pogod\Laravel\Transactions\Databases;
use Pogod\Steps as CoreSteps;
use Pogod\Steps\Fake;
use Pogod\Steps\Suspended;
use Throwable;

/**
 * Stands for pogod in a test. Steps::fake() makes it. It tells jobs apart by their class and their signalKey().
 *
 * It takes a signal for any job, because it cannot know of those that Queue::fake() or Bus::fake() hold.
 */
final class StepsFake
{
    /** @var array<string, Fake> */
    private array $jobs = [];

    /** @var array<string, true> the jobs that the sync driver has begun */
    private array $begun = [];

    /** @var array<string, array<string, mixed>> the values of the signals, by receiver and name */
    private array $signals = [];

    /** The steps of the job that is on its way through its middleware again. */
    private ?CoreSteps $resumed = null;

    /** @internal */
    public function __construct()
    {
        Internals::appendPipe($this);
    }

    /**
     * The steps of a job, to look at them, skip a sleep or send a signal.
     *
     * @param object|class-string $job or its class, with what its signalKey() returns
     */
    public function of(object|string $job, mixed $key = null): Fake
    {
        return $this->jobs[self::identity($job, $key)] ??= new Fake();
    }

    /**
     * Calls handle() of a job, without its middleware, up to its next sleep or wait. A second call is a retry.
     *
     * @param mixed ...$arguments the event, for a listener
     */
    public function run(object $job, mixed ...$arguments): Fake
    {
        $key = method_exists($job, 'signalKey') ? $job->signalKey(...$arguments) : null;

        return $this->of($job::class, $key)->run(static function (CoreSteps $steps) use ($job, $arguments): void {
            $copy = clone $job; // what an attempt changes in the job's properties is lost
            Handler::give($copy, $steps->refuseWithin(Databases::watch()));
            $arguments ? $copy->handle(...$arguments) : app()->call([$copy, 'handle']);
        });
    }

    /**
     * Fails the test unless that signal was sent to the job.
     *
     * @param object|string                $job   or the id that Steps::signalJob() was given
     * @param (callable(mixed): bool)|null $check gets the signal's value
     */
    public function assertSignalled(object|string $job, string $name, ?callable $check = null): void
    {
        $receiver = self::identity($job);
        $signals = $this->signals[$receiver] ?? [];

        Assert::assertArrayHasKey($name, $signals, "The signal [$name] was not sent to [$receiver].");
        Assert::assertTrue(!$check || $check($signals[$name]), "The signal [$name] has another value.");
    }

    /** Fails the test if any signal was sent. */
    public function assertNothingSignalled(): void
    {
        Assert::assertSame([], $this->signals, 'Signals were sent.');
    }

    /** @internal */
    public function receive(string $receiver, string $name, mixed $value): bool
    {
        if (isset($this->signals[$receiver][$name])) {
            return false;
        }
        if ($this->of($receiver)->hasSkipped($name)) {
            throw new SignalRefused("The signal [$name] for [$receiver] comes too late.", isTooLate: true);
        }

        $this->signals[$receiver][$name] = $value;
        $this->of($receiver)->signal($name, $value);

        return true;
    }

    /**
     * The bus calls this for each command that it runs.
     *
     * @internal
     */
    public function handle(object $command, Closure $next): mixed
    {
        $job = $command->job ?? null;
        if (!$job instanceof SyncJob || $job instanceof InlineChild || !Stepped::isIn($job->payload())) {
            return $next($command);
        }

        $this->resumed ? $this->attempt($command, $next) : $this->begin($command, $job, $next);

        return null;
    }

    private function begin(object $command, SyncJob $job, Closure $next): void
    {
        $identity = Key::of($command) ?? Stepped::classOf($command);
        if (Key::of($command) !== null && $this->of($identity)->awaits() !== null) {
            $job->release(); // pogod would have dropped it, so its chain does not go on

            return;
        }
        if (isset($this->begun[$identity])) {
            unset($this->jobs[$identity], $this->signals[$identity]);
        }
        $this->begun[$identity] = true;

        // Later attempts go the whole way from the payload, so that the job's chain and batch go on at its end.
        $again = new SyncJob($job->getContainer(), $job->getRawBody(), $job->getConnectionName(), $job->getQueue());
        $attempts = 0;
        $this->of($identity)->run(function (CoreSteps $steps) use ($command, $next, $again, &$attempts): void {
            $this->resumed = $steps;
            try {
                $attempts++ === 0 ? $this->attempt($command, $next) : self::fire(clone $again);
            } finally {
                $this->resumed = null;
            }
        });
    }

    /** The sync driver fails a job that throws, but it has seen only the first attempt. */
    private static function fire(SyncJob $job): void
    {
        try {
            $job->fire();
        } catch (Throwable $e) {
            $job->fail($e);

            throw $e;
        }
    }

    private function attempt(object $command, Closure $next): void
    {
        $steps = $this->resumed ?? throw new LogicException('No attempt has begun.');
        $this->resumed = null;
        Handler::give($command, $steps->refuseWithin(Databases::watch()));

        try {
            $next($command);
        } catch (Suspended) {
            // The handler may also have caught it.
        }
        if ($steps->suspension()) {
            $command->job->release();
        }
    }

    private static function identity(object|string $job, mixed $key = null): string
    {
        if (is_object($job)) {
            return Key::of($job) ?? $job::class;
        }

        return $key === null ? $job : Key::named($job, $key);
    }
}
