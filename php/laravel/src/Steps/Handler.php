<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use DateInterval;
use DateTimeInterface;
use Illuminate\Broadcasting\PendingBroadcast;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Contracts\Mail\Mailable;
use Illuminate\Contracts\Queue\Job;
use Illuminate\Foundation\Bus\PendingDispatch;
use Illuminate\Notifications\Notification;
use Illuminate\Queue\Jobs\FakeJob;
use Illuminate\Queue\Jobs\SyncJob;
use Pogod\Laravel\Children\JobDispatcher;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Current\LocalSteps;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Payload\Postponement;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Laravel\StepsFake;
use Pogod\Steps;
use Pogod\Steps\ClosedJournal;
use Pogod\Steps\Kept;
use Pogod\Steps\StepException;
use Pogod\Steps\Suspended;
use Throwable;

/**
 * The steps as a job or a listener sees them. They are kept outside that object, which may be serialized.
 *
 * @internal
 */
final class Handler
{
    private function __construct(private readonly Steps $steps, private readonly ?object $job)
    {
    }

    /** @throws StepException on a connection that cannot keep steps */
    public static function of(object $handler): self
    {
        $job = $handler->job;
        $local = LocalSteps::of($job ?? $handler);
        $isMail = $handler instanceof Mailable || $handler instanceof Notification;

        // Each attempt passes all earlier steps, so the usual case does without the call stack.
        $running = $job instanceof CurrentJob && $local === null && !$isMail ? $job->runningSteps() : null;
        if ($running !== null) {
            return new self($running, $job);
        }

        $caller = Caller::now();
        $payload = $caller->job?->payload();
        $isQueued = in_array($handler::class, [$payload['displayName'] ?? '', $payload['data']['commandName'] ?? '']);
        $isMessage = $isQueued && $isMail;

        $steps = match (true) {
            // @mago-expect analysis:possibly-invalid-argument,possibly-null-argument a queued handler has a job
            $caller->isFailing && $isQueued => self::closed($caller->job),
            !$caller->job && Caller::isFailedOf($handler) && app()->bound(StepsFake::class) =>
                new Steps(new ClosedJournal(Kept::ofResults(app(StepsFake::class)->of($handler)->results()))),
            $isMessage && $caller->job instanceof CurrentJob => InlineSteps::of($handler, null),
            $local !== null => $local,
            $job instanceof CurrentJob => self::kept($handler, $job),

            // One payload is one run. Without one, nothing tells a second call of handle() from the first.
            $job instanceof SyncJob && $job->uuid() !== null =>
                self::give($handler, InlineSteps::of($handler, $job)),
            $job === null, $job instanceof SyncJob, $job instanceof FakeJob => InlineSteps::of($handler, $job),

            default => throw new StepException(
                $handler::class . " has steps, which the connection [{$job->getConnectionName()}] cannot keep: "
                    . 'dispatch it to a connection of pogod.',
            ),
        };

        return new self($steps, $job ?? $caller->job);
    }

    public static function give(object $handler, Steps $steps): Steps
    {
        LocalSteps::set($handler->job ?? $handler, $steps);

        return $steps;
    }

    /** @param callable(): mixed $work */
    public function step(string $name, callable $work): mixed
    {
        try {
            return $this->open($this->steps->step($name, self::dispatching($work)));
        } catch (Throwable $e) {
            Aftermath::reportNoStandIns($e);

            throw $e;
        }
    }

    /** @param int|float|list<int|float> $backoff */
    public function tryStep(string $name, callable $work, int $tries, int|float|array $backoff, ?callable $when): mixed
    {
        $isAbsorbed = false;
        $absorbs = static function (Throwable $e) use ($when, &$isAbsorbed): bool {
            $isAbsorbed = $when === null || $when($e);
            if ($isAbsorbed && app()->bound(ExceptionHandler::class)) {
                report($e);
            }

            return $isAbsorbed;
        };

        try {
            $work = Aftermath::withoutDeferred(self::dispatching($work));

            return $this->open($this->steps->tryStep($name, $work, $tries, $backoff, $absorbs));
        } catch (Suspended $e) {
            if ($isAbsorbed) {
                Aftermath::keepThrottles();
            }

            throw $e;
        } catch (Throwable $e) {
            Aftermath::reportNoStandIns($e);

            throw $e;
        }
    }

    /**
     * @param iterable<mixed>|Closure(): iterable<mixed> $children
     *
     * @return array<array-key, mixed>
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout,
    ): array {
        $isOnPogod = $this->job instanceof CurrentJob && $this->job->runningSteps() === $this->steps;
        $this->steps->dispatchWith(new JobDispatcher($isOnPogod));

        return $this->steps->all($name, $children, $timeout === null ? null : self::seconds($timeout));
    }

    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        $this->steps->sleep($name, self::seconds($until));
    }

    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout): mixed
    {
        $value = $this->steps->waitFor($name, $timeout === null ? null : self::seconds($timeout));

        // A sender that is in doubt encrypts, so any job may get that form.
        return $this->job instanceof CurrentJob ? EncryptedResults::open($value) : $value;
    }

    /** @return array<string, mixed> */
    public function finished(): array
    {
        return array_map($this->open(...), $this->steps->finished());
    }

    private function open(mixed $result): mixed
    {
        return EncryptedResults::areNeededBy($this->job) ? EncryptedResults::open($result) : $result;
    }

    /** What dispatch() and broadcast() return does its work in its destructor, which must run within the step. */
    private static function dispatching(callable $work): Closure
    {
        return static function () use ($work): mixed {
            $result = $work();

            return $result instanceof PendingDispatch || $result instanceof PendingBroadcast ? null : $result;
        };
    }

    private static function kept(object $handler, CurrentJob $job): Steps
    {
        if (!Stepped::isIn($job->payload())) {
            throw new StepException($handler::class . " has steps, so {$job->resolveName()} must use HasSteps too.");
        }

        return $job->runningSteps() ?? self::closed($job);
    }

    /** Once the handler has ended, no step runs. */
    private static function closed(Job $job): Steps
    {
        $kept = $job instanceof CurrentJob
            ? $job->keptSteps()
            : Kept::ofResults(LocalSteps::of($job)?->finished() ?? []);

        return new Steps(new ClosedJournal($kept));
    }

    /** By Carbon's clock, which a test may have set. */
    private static function seconds(DateTimeInterface|DateInterval|int|float $time): int|float
    {
        return is_object($time) ? Postponement::secondsOf($time) : $time;
    }
}
