<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use DateInterval;
use DateTimeInterface;
use Illuminate\Container\Container;
use Illuminate\Contracts\Queue\Job as JobContract;
use Illuminate\Queue\CallQueuedHandler;
use Illuminate\Queue\Jobs\Job;
use Illuminate\Queue\ManuallyFailedException;
use Illuminate\Queue\MaxAttemptsExceededException;
use Illuminate\Queue\TimeoutExceededException;
use Pogod\Answers\Code;
use Pogod\Answers\Wording;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Attempts\Report;
use Pogod\Attempts\Trace;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Dispatch\Router;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Node;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Payload\Group;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Payload\Postponement;
use Pogod\Laravel\Payload\Reason;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Reports\Result;
use Pogod\Laravel\Steps\JobSteps;
use Pogod\Laravel\Transactions\Databases;
use Pogod\Laravel\Transactions\JobTransactions;
use Pogod\Laravel\Unique\LeftOverlap;
use Pogod\Laravel\Unique\Standby;
use Pogod\Laravel\Unique\UntilProcessing;
use Pogod\Pushes\Succession;
use Pogod\Remote\Alarm;
use Pogod\Remote\OpenAttempts;
use Pogod\Steps;
use Pogod\Steps\Kept;
use Pogod\Transactions\Watch;
use Throwable;

/**
 * One delivery of a job. It tells its Ending what happens, and Settlement sends the outcome that this gives.
 *
 * A job with steps, or a child, is acked or released only when it has returned. So it can still keep a step or set its
 * result, and never needs a Copy.
 */
class PogodJob extends Job implements CurrentJob, JobContract
{
    /** How many more deliveries a job gets for a failed() that did not come back. */
    private const CALLS_OF_FAILED = 10;

    private readonly Delivery $delivery;
    private readonly Attempt $attempt;

    /** No step may run within these transactions. */
    private readonly Watch $sinceDelivery;

    private readonly Ending $ending;

    /** These two are set when the job begins. */
    private ?JobTransactions $transactions = null;
    private ?JobSteps $steps = null;

    /** The reason of a release. */
    private string $thrown = '';

    /** These three are found out once. */
    private ?Kept $kept = null;
    private mixed $deadline = null;
    private ?bool $isAdmitted = null;

    /**
     * @param Delivery|array<string, mixed> $delivery an array as pogo_queue_reserve has it; its id may be null
     * @param array<string, mixed>|null     $decoded  its payload, if the caller has decoded that already
     */
    public function __construct(
        Container $container,
        string $connectionName,
        Delivery|array $delivery,
        private ?array $decoded = null,
    ) {
        $this->container = $container;
        $this->connectionName = $connectionName;
        $this->delivery = is_array($delivery) ? new Delivery($delivery, self::attemptOf($delivery)) : $delivery;
        $this->attempt = $this->delivery->attempt;
        $this->queue = $this->delivery->queue;
        $this->sinceDelivery = Databases::watch();
        $this->ending = new Ending();
    }

    /** The id that `pogod queue show` takes. */
    public function getJobId(): string
    {
        return $this->delivery->job;
    }

    public function getRawBody(): string
    {
        return LateFailure::unmarked($this->delivery->payload);
    }

    public function payload(): array
    {
        return $this->decoded ??= parent::payload();
    }

    /** The job's group, or null. Of a job that an early release has stored, only the payload knows it. */
    public function group(): ?string
    {
        return Group::name($this->delivery->group) ?? Group::name($this->payload()[Group::KEY] ?? null);
    }

    /** The tries so far. Every delivery counts, also one that lost its node: a job with one try never runs twice. */
    public function attempts(): int
    {
        return $this->delivery->attempts + ($this->delivery->isRetried ? 0 : $this->payload()['attempts'] ?? 0);
    }

    /** The worker asks after JobProcessing, whose listeners may have to restore the tenant of the job's models. */
    public function retryUntil(): mixed
    {
        $until = parent::retryUntil();

        return $until && $this->isRetried() ? $this->deadline ??= Retry::deadline($this) : $until;
    }

    /** True if the job had ended, and the node has retried it, as for the dashboard or `pogod queue retry`. */
    public function isRetried(): bool
    {
        return $this->delivery->isRetried;
    }

    /** True while the job only waits for the node to take its outcome. */
    public function isSettling(): bool
    {
        return $this->attempt->isSettling();
    }

    /** Lets the attempt run for so many seconds from now on. False: the job was cancelled, or is another's. */
    public function touch(int $seconds): bool
    {
        $lease = $this->attempt->hasEnded() ? null : $this->attempt->lease;
        $touch = static fn (int $seconds): bool => $lease?->touch($seconds) === Code::ACCEPTED;
        $timeout = $this->delivery->timeout;

        return $timeout === null ? $touch($seconds) : Alarm::extendForeign($seconds ?: (int) $timeout, $touch);
    }

    /**
     * Null unless a job with steps runs.
     *
     * @internal
     */
    public function attempt(): ?JobSteps
    {
        return $this->ending->phase === Phase::Running ? $this->steps : null;
    }

    /** @internal */
    public function runningSteps(): ?Steps
    {
        return $this->attempt()?->steps();
    }

    /** @internal */
    public function isResumed(): bool
    {
        return (bool) $this->attempt()?->isResumed();
    }

    /** @internal */
    public function isNoticed(): bool
    {
        return false;
    }

    /** @internal */
    public function isRecalled(): bool
    {
        return false;
    }

    /** @internal */
    public function keptSteps(): Kept
    {
        return $this->kept ??= Kept::ofFailed($this->attempt, Node::gateway(), $this->queue, $this->getJobId());
    }

    /** @internal */
    public function attemptReport(): Report
    {
        return $this->attempt->report();
    }

    /** @internal */
    public function succession(): Succession
    {
        $key = $this->attempt->hasEnded() ? null : $this->payload()[Key::MEMBER] ?? null;

        return new Succession($this->queue, $this->getJobId(), $key);
    }

    /**
     * Null until the job begins.
     *
     * @internal
     */
    public function transactions(): ?JobTransactions
    {
        return $this->transactions;
    }

    /**
     * The worker releases a job without saying why.
     *
     * @internal
     */
    public function noteThrown(Throwable $e): void
    {
        $this->thrown = $this->thrown ?: Trace::of($e);
    }

    public function fire(): void
    {
        $ending = $this->ending;

        // A listener of JobProcessing may have postponed it, or released it so that it can keep no step or result.
        if (($this->released || $this->deleted) && ($ending->isPostponed() || !$this->mayBeCopied())) {
            return;
        }

        $ending->begun();
        try {
            $this->run();
            $ending->returned();
            $this->steps?->finish();
        } catch (Throwable $e) {
            $this->leaveToWorker($e);

            throw $e;
        }

        if (!$this->attempt->hasEnded() && !$this->settle($ending->outcome())) {
            $this->settle($ending->postponementRefused());
        }
    }

    public function delete(): void
    {
        if ($this->transactions?->defersFailure()) {
            return;
        }

        parent::delete();

        $isDone = $this->instance instanceof JobHandler && $this->instance->hasReturned;
        $this->settle($this->ending->deleted(match (true) {
            $this->failed => Outcome::fail(Reason::of(null)),
            $isDone => Outcome::done(),
            default => Outcome::ack(mayLag: true),
        }));
    }

    /** A job that was deleted, failed or released before comes again too, as with Laravel's own drivers. */
    public function release($delay = 0): void
    {
        if ($this->ending->isPostponed() || $this->transactions?->defersFailure()) {
            return;
        }

        $seconds = max(0, $this->secondsUntil($delay));
        $isGone = $this->ending->isGone();
        parent::release($delay);
        $this->settle($this->ending->released($seconds, $this->thrown));

        if ($isGone && $this->mayBeCopied()) {
            Node::expect("release job {$this->getJobId()}", Copy::push($this, $seconds));
        } elseif ($isGone && $this->steps === null && $this->isDeleted()) {
            report("Job {$this->getJobId()} has ended, and has steps or a parent, so it cannot be released.");
        }
    }

    /** The node is told last. So if PHP ends before failed() has returned, the job or its notice comes again. */
    public function fail($e = null): void
    {
        if ($this->steps?->hasLeft()) { // as by a handler that catches Throwable
            return;
        }
        if ($e instanceof MaxAttemptsExceededException && !$this->isAdmitted()) {
            return;
        }

        if ($e instanceof TimeoutExceededException) { // queue:work calls this in the middle of the job
            $this->transactions?->end($this);
            Router::close();
        }

        $mayWait = $this->ending->phase === Phase::Running && !$this->isDeletedOrReleased();
        if ($mayWait && $this->transactions->defer(fn () => $this->fail($e))) {
            $this->markAsFailed();

            return;
        }

        if ($this->ending->phase === Phase::Delivered) {
            UntilProcessing::release($this);
        }
        if ($this->ending->phase === Phase::Delivered || $e instanceof TimeoutExceededException) {
            rescue(fn () => LeftOverlap::freeAll($this));
        }
        $this->chooseFailure($this->explained($e) ?? new ManuallyFailedException());
        $ofFailed = new JobTransactions();
        try {
            Stepped::isJob($this) ? $this->failWithSteps(fn () => parent::fail($e)) : parent::fail($e);
        } finally {
            $ofFailed->end($this);
            $this->settle($this->ending->outcome());
        }
    }

    /**
     * For a job with steps, whose ack waits until it has returned. Laravel calls no failed() of a deleted job.
     *
     * @internal
     */
    public function failDespiteDelete(Throwable $e): void
    {
        $this->deleted = false;
        $this->fail($e);
    }

    /**
     * Puts the job back without using up a try. One that runs goes back when its middleware has returned: any sooner,
     * another worker could get it while it still holds a lock, such as that of WithoutOverlapping.
     *
     * False: the job is settled already, or the node has refused it.
     *
     * @param ''|'group'|'queue' $hold what waits with the job
     */
    public function postpone(DateTimeInterface|DateInterval|int|float $seconds = 0, string $hold = ''): bool
    {
        $postponement = Postponement::of($seconds, $hold);
        if ($this->attempt->hasEnded() || $this->hasFailed() || !$this->ending->mayPostpone()) {
            return false;
        }

        if (!$this->settle($this->ending->postponed($postponement))) {
            $this->ending->postponementWithdrawn();

            return false;
        }

        return $this->released = true;
    }

    /** @return array{outcome: string, reason: string}|null so many attempts back, or the oldest that the node has */
    public function previousAttempt(int $back = 1): ?array
    {
        return array_slice($this->delivery->earlier, -$back)[0] ?? null;
    }

    protected function resolve($class)
    {
        // For the container to resolve itself takes 2% of an empty job. A parameter would pass over a singleton.
        $isStock = $class === CallQueuedHandler::class && !$this->container->bound($class);
        $handler = $this->container->make($class, $isStock ? ['container' => $this->container] : []);

        return JobHandler::replace($handler, $this);
    }

    /** @param array<string, mixed> $delivery */
    private static function attemptOf(array $delivery): Attempt
    {
        return $delivery['id'] === null
            ? tap(new Attempt(null))->end(Outcome::fail(''))
            : OpenAttempts::find($delivery['queue'], $delivery['id'], Node::isRemote());
    }

    /** Throws only what the worker is to count against tries and maxExceptions. */
    private function run(): void
    {
        $payload = $this->payload();
        $this->transactions = new JobTransactions();
        try {
            if (Stepped::isIn($payload) && !$this->attempt->hasEnded()) {
                $this->steps = new JobSteps($this, $this->attempt, $this->sinceDelivery);
                Internals::appendPipe(new Boundary());
            }
            if ($this->steps !== null || $this->delivery->isChild) {
                $this->ending->awaitReturn();
            }
            if (!isset($payload[Standby::MEMBER]) || $this->isAdmitted()) {
                parent::fire();
            }
            $this->transactions->end($this);
        } catch (Throwable $e) {
            $this->transactions->end($this);
            $this->steps?->failIfHopeless($e);
            if (!$this->steps?->absorbs($e)) {
                $this->ending->isPostponed() ? report($e) : throw $e;
            }
        }
    }

    private function leaveToWorker(Throwable $e): void
    {
        $this->noteThrown($e);
        $ofChild = $this->delivery->isChild ? Outcome::fail(Reason::ofChild($e)) : null;
        $this->settle($this->ending->thrown($ofChild, $this->attempt->hasEnded()));
        $this->released = $this->ending->isReleased;
        $this->deleted = $this->ending->isDeleted;

        // A transaction that the job has left open would swallow what failed() and the listeners dispatch.
        rescue(app(Outboxes::class)->rollBack(...));
    }

    /** Laravel says only that the tries are used up if the last has run out of memory. */
    private function explained(mixed $e): mixed
    {
        $isBare = is_object($e) && $e::class === MaxAttemptsExceededException::class;
        $last = $isBare ? $this->previousAttempt() : null;

        return $last !== null && Wording::mayBeOutOfMemory($last['reason'])
            ? new MaxAttemptsExceededException("{$this->resolveName()} has no try left: {$last['reason']}")
            : $e;
    }

    private function chooseFailure(Throwable $cause): void
    {
        $this->steps?->noteFailure($cause);
        $isRecorded = rescue(fn () => LateFailure::isRecorded($this), false, report: false);
        if (!$isRecorded && $this->ending->isFailureLate($this->attempt->verb()) && $this->mayBeCopied()) {
            rescue(fn () => LateFailure::recordAnywhere($this, $cause));
        }
        if ($isRecorded) {
            rescue(fn () => Result::correctState($this, 'failed', Reason::of($cause)));
        }

        $reason = $this->delivery->isChild ? Reason::ofChild($cause) : Reason::of($cause);
        $this->ending->failing($isRecorded ? Outcome::ack() : Outcome::fail($reason));
        if ($this->keepsComingBack()) {
            $this->settle($this->ending->outcome());
        }
    }

    /** Reports an outcome, if there is one. False: it is a postponement, and the job could not be put back. */
    private function settle(?Outcome $outcome): bool
    {
        if ($outcome === null || $this->attempt->hasEnded()) {
            return true;
        }

        if ($outcome->verb === 'ack' && $this->wasSkipped() && !$this->attemptReport()->hasResult()) {
            Result::correctState($this, 'stopped');
        }

        return Settlement::send($this->delivery, $outcome);
    }

    /** Whether its handler has not been called, or has not returned. An application's own handler does not tell. */
    private function wasSkipped(): bool
    {
        return $this->instance instanceof JobHandler ? $this->instance->wasSkipped() : $this->instance === null;
    }

    /** A standby that is not admitted has deleted or postponed itself, or has timed out while it asked. */
    private function isAdmitted(): bool
    {
        if ($this->isAdmitted === null && isset($this->payload()[Standby::MEMBER])) {
            $this->isAdmitted = false;
            $isRunning = $this->ending->phase === Phase::Running;
            $this->isAdmitted = $isRunning ? Standby::admits($this) : Standby::mayFail($this);
        }

        return $this->isAdmitted ?? true;
    }

    /** Calls failed() apart from the step that it may interrupt. */
    private function failWithSteps(Closure $fail): void
    {
        JobSteps::takeBack($this);
        $this->succession()->during(fn () => $this->steps ? $this->steps->aside($fail) : $fail());
    }

    private function mayBeCopied(): bool
    {
        return Copy::mayReplace($this, $this->delivery);
    }

    /** True for a job that is delivered again and again only to be failed: its failed() may be what ends PHP. */
    private function keepsComingBack(): bool
    {
        return $this->getResolvedJob() === null && $this->attempts() > (int) $this->maxTries() + self::CALLS_OF_FAILED;
    }
}
