<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use DateInterval;
use DateTimeInterface;
use Illuminate\Container\Container;
use Illuminate\Contracts\Queue\Job as JobContract;
use Illuminate\Queue\Jobs\Job;
use Illuminate\Queue\ManuallyFailedException;
use Illuminate\Queue\TimeoutExceededException;
use Pogod\Laravel\Connections;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Remote\JobAlarm;
use Pogod\Laravel\Steps\Attempt;
use Pogod\Laravel\Steps\ChildJobs;
use Pogod\Laravel\Steps\ChildLocks;
use Pogod\Laravel\Steps\Key;
use Pogod\Laravel\Steps\Stepped;
use Pogod\Laravel\WithoutExtension;
use Pogod\Node\Answer;
use Pogod\Node\Extension;
use Pogod\Node\Http;
use Pogod\Node\Lease;
use Pogod\Pushes\Succession;
use Pogod\Steps\Kept;
use Pogod\Transactions\Watch;
use Throwable;

/**
 * One delivery of a job. It is settled once: acked, released, postponed or failed.
 *
 * A job with steps is acked or released only when it has returned. So it can still keep a step, and never needs a copy,
 * which would not have its steps.
 */
class PogodJob extends Job implements JobContract
{
    /** How many more deliveries a job gets for a failed() that did not come back. */
    private const CALLS_OF_FAILED = 10;

    private readonly Hold $hold;

    private bool $failing = false;

    /** True from the job's start until it returns. It stays so if the job throws. */
    private bool $running = false;

    /** True while the job and its middleware run. */
    private bool $firing = false;

    /** True if the job was released or deleted, and has no record of a failure. */
    private bool $leftEarly = false;

    /** Once it is set, only fail() changes what becomes of the job. */
    private ?Postponement $postponement = null;

    /** Set when a job with steps begins. */
    private ?Attempt $attempt = null;

    private ?ChildLocks $childLocks = null;

    /** No step may run within these transactions. */
    private readonly Watch $sinceDelivery;

    /** Set when the job begins. */
    private ?JobTransactions $transactions = null;

    private ?Kept $kept = null;

    /** The delay with which a job with steps has released itself. */
    private ?int $releaseAfter = null;

    /** What retryUntil() has found for a job that the node has retried. */
    private mixed $deadline = null;

    /**
     * @param array{id: ?string, job: string, queue: string, payload: string, attempts: int, retried?: bool,
     *     group?: string, timeout?: int|float} $delivery
     * @param array<string, mixed>|null $decoded its payload, if the caller has decoded that already
     */
    public function __construct(
        Container $container,
        string $connectionName,
        private readonly array $delivery,
        private ?array $decoded = null,
    ) {
        $this->container = $container;
        $this->connectionName = $connectionName;
        $this->queue = $delivery['queue'];
        $lease = $delivery['id'] === null ? null : new Lease($this->queue, $delivery['id']);
        $this->hold = new Hold($delivery['job'], $lease);
        $this->sinceDelivery = Connections::watch();
    }

    /** The id that `pogod queue show` takes. */
    public function getJobId(): string
    {
        return $this->delivery['job'];
    }

    public function getRawBody(): string
    {
        return $this->delivery['payload'];
    }

    public function payload(): array
    {
        return $this->decoded ??= parent::payload();
    }

    /** Null for a job without one. A node below feature level 2 knows of none, but the payload does. */
    public function group(): ?string
    {
        return Group::name($this->delivery['group'] ?? null) ?? Group::name($this->payload()[Group::KEY] ?? null);
    }

    /** Every delivery counts, also one that lost its node: a job with one try never runs twice. */
    public function attempts(): int
    {
        return $this->delivery['attempts'] + ($this->isRetried() ? 0 : $this->payload()['attempts'] ?? 0);
    }

    /** The worker asks after JobProcessing, whose listeners may have to restore the tenant of the job's models. */
    public function retryUntil(): mixed
    {
        $until = parent::retryUntil();

        return $until && $this->isRetried() ? $this->deadline ??= Retry::deadline($this) : $until;
    }

    /** True if the node has made this job of one that had ended. */
    public function isRetried(): bool
    {
        return $this->delivery['retried'] ?? false;
    }

    /** True while the job only waits for the node to take its outcome. */
    public function isSettling(): bool
    {
        return $this->hold->isSettling();
    }

    /** Lets the attempt run for so many seconds from now on. False: the job was cancelled, or is another's. */
    public function touch(int $seconds): bool
    {
        return Extension::isLoaded()
            ? $this->hold->touch($seconds)
            : JobAlarm::extend($seconds ?: (int) ($this->delivery['timeout'] ?? 0), $this->hold->touch(...));
    }

    /**
     * Null unless a job with steps runs.
     *
     * @internal
     */
    public function attempt(): ?Attempt
    {
        return $this->firing ? $this->attempt : null;
    }

    /**
     * What the job has finished, for its failed().
     *
     * @internal
     */
    public function keptSteps(): Kept
    {
        $http = new Http(WithoutExtension::api(Http::SECONDS_TO_READ));

        return $this->kept ??= Kept::ofFailed($this->hold->lease(), $http, $this->queue, $this->getJobId());
    }

    /** @internal */
    public function succession(): Succession
    {
        $key = $this->hold->hasEnded() ? null : $this->payload()[Key::MEMBER] ?? null;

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

    public function fire(): void
    {
        if ($this->postponement) { // by a listener of JobProcessing
            return;
        }
        if ($this->hold->hasEnded() && $this->hasSteps()) {
            return; // a listener has released it, and its steps are out of reach
        }

        $this->running = $this->firing = true;
        $this->transactions = new JobTransactions();
        try {
            $this->beginSteps();
            if (!isset($this->decoded[Standby::MEMBER]) || Standby::admits($this)) {
                parent::fire();
            }
            $this->transactions->end($this);
        } catch (Throwable $e) {
            $this->transactions->end($this);
            $this->handleException($e);
        } finally {
            $this->firing = false;
        }
        $this->running = false;

        if ($this->attempt && $this->endSteps($this->attempt)) {
            return;
        }
        if ($this->postponement && !$this->putBack()) {
            $this->leave(fn (Lease $lease): int => $lease->release($this->postponement->wholeSeconds()));
        }
    }

    public function delete(): void
    {
        if ($this->transactions?->defersFailure()) {
            return;
        }

        parent::delete();

        if ($this->postponement || ($this->attempt && $this->firing && !$this->hasFailed())) {
            return;
        }
        if (!$this->hasFailed()) {
            $this->leave(static fn (Lease $lease): int => $lease->ackSoon());
        } elseif (!$this->failing) {
            $this->hold->settle(fn (Lease $lease): int => $lease->fail(Reason::of(null)));
        }
    }

    /** A job that was deleted, failed or released before comes again too, as with Laravel's own drivers. */
    public function release($delay = 0): void
    {
        if ($this->postponement || $this->transactions?->defersFailure()) {
            return;
        }

        $seconds = $this->releaseAfter ?? max(0, $this->secondsUntil($delay));
        $isGone = $this->isDeletedOrReleased();
        parent::release($delay);

        if ($this->attempt && ($this->firing || $isGone)) {
            $this->releaseAfter = $seconds;
        } elseif ($isGone && $this->hasSteps()) {
            report_if($this->isDeleted(), "Job {$this->getJobId()} has steps and has ended, so it cannot be released.");
        } elseif ($isGone) {
            Node::expect("release job {$this->getJobId()}", $this->pushCopy($this->attempts(), $seconds));
        } else {
            $this->leave(fn (Lease $lease): int => $lease->release($seconds));
        }
    }

    /** The node is told last. So if PHP ends before failed() has returned, the job or its notice comes again. */
    public function fail($e = null): void
    {
        if ($this->attempt?->hasLeft()) { // as by a handler that catches Throwable
            return;
        }

        if ($e instanceof TimeoutExceededException) { // queue:work calls this in the middle of the job
            $this->transactions?->end($this);
            Detour::close();
        }
        if ($this->firing && !$this->isDeletedOrReleased() && $this->transactions->defer(fn () => $this->fail($e))) {
            $this->markAsFailed();

            return;
        }

        $this->postponement = null;
        $cause = $e ?? new ManuallyFailedException();
        $isRecorded = rescue(fn () => LateFailure::isRecorded($this), false, report: false);

        // A job that is done, or that a listener has deleted before its start, has not failed: nobody is to retry it.
        // A late record is a copy, whose retry would do all steps again.
        if ($this->leftEarly && !$isRecorded && ($this->running || !$this->isDeleted()) && !$this->hasSteps()) {
            $this->leftEarly = false;
            rescue(fn () => LateFailure::recordAnywhere($this, $cause));
        }

        $tellNode = fn () => $isRecorded
            ? $this->hold->settle(static fn (Lease $lease): int => $lease->ack())
            : $this->hold->settle(fn (Lease $lease): int => $lease->fail(Reason::of($cause)));
        if ($this->keepsComingBack()) {
            $tellNode();
        }

        $this->failing = true;
        $ofFailed = new JobTransactions();
        try {
            $this->hasSteps() ? $this->failWithSteps(fn () => parent::fail($e)) : parent::fail($e);
        } finally {
            $ofFailed->end($this);
            $tellNode();
        }
    }

    /**
     * Puts the job back without using up a try. One that runs goes back when its middleware has returned: any sooner,
     * another worker could get it while it still holds a lock, such as that of WithoutOverlapping.
     *
     * False: the job is settled already, or an older pogod has no room for a copy of it.
     *
     * @param ''|'group'|'queue' $hold what waits with the job
     */
    public function postpone(DateTimeInterface|DateInterval|int|float $seconds = 0, string $hold = ''): bool
    {
        $postponement = new Postponement($seconds, $hold);
        $hasOutcome = $this->hasFailed() || (!$this->postponement && $this->isDeletedOrReleased());
        if ($this->hold->hasEnded() || $hasOutcome) {
            return false;
        }

        $this->postponement = $postponement;
        if (!$this->firing && !$this->putBack()) {
            $this->postponement = null;

            return false;
        }

        return $this->released = true;
    }

    /** @return array{outcome: string, reason: string}|null the attempt before this one, as the node has kept it */
    public function previousAttempt(): ?array
    {
        if ($this->delivery['attempts'] === 1) {
            return null;
        }

        foreach (Node::jobs($this->queue, 'reserved') as $job) {
            if ($job['id'] === $this->getJobId()) {
                return collect($job['history'])->last(fn (array $attempt) => $attempt['outcome'] !== 'postponed');
            }
        }

        return null;
    }

    protected function resolve($class)
    {
        return JobHandler::replace(parent::resolve($class), $this);
    }

    /** Takes back what a step has left half done, and calls failed() apart from that step. */
    private function failWithSteps(Closure $fail): void
    {
        rescue(fn () => $this->childLocks()->freeAll(), report: false);
        rescue(fn () => $this->newChildJobs()->settle($this->keptSteps()));

        $this->succession()->during(fn () => $this->attempt ? $this->attempt->aside($fail) : $fail());
    }

    /** False also if its class cannot be loaded. Such a job must still be settled. */
    private function hasSteps(): bool
    {
        return rescue(fn () => Stepped::isIn($this->payload()), false, report: false);
    }

    private function beginSteps(): void
    {
        if (Stepped::isIn($this->payload()) && !$this->hold->hasEnded()) {
            $this->attempt = new Attempt(
                $this,
                $this->hold->lease(),
                $this->childLocks(),
                $this->newChildJobs(),
                $this->sinceDelivery,
            );
        }
    }

    /** Returns only if the worker is not to count the exception against tries and maxExceptions. */
    private function handleException(Throwable $e): void
    {
        $this->attempt?->failIfHopeless($e);
        if ($this->attempt?->absorbs($e)) {
            return;
        }
        if ($this->postponement) {
            report($e);

            return;
        }

        if ($this->releaseAfter !== null && !$this->hasFailed()) {
            $this->released = $this->deleted = false; // the worker fails the job, or releases it with that delay
        } elseif ($this->attempt && $this->isDeleted()) {
            $this->hold->settle(static fn (Lease $lease): int => $lease->ack());
        }

        // A transaction that the job has left open would swallow what failed() and the listeners dispatch.
        rescue(app(Outboxes::class)->rollBack(...));

        throw $e;
    }

    /** Tells the node what a job with steps has asked for. False: the job is still to be put back. */
    private function endSteps(Attempt $attempt): bool
    {
        if (!$this->postponement) {
            if ($this->releaseAfter !== null) {
                $this->hold->settle(fn (Lease $lease): int => $lease->release($this->releaseAfter));
            } elseif ($this->isDeleted()) {
                $attempt->tidyUp();
                $this->delete();
            }

            return true;
        }

        try {
            return $this->hold->suspend($attempt->suspend(...));
        } catch (Throwable $e) {
            $this->postponement = null;
            $this->released = $this->deleted = false;

            throw $e;
        }
    }

    private function childLocks(): ChildLocks
    {
        return $this->childLocks ??= new ChildLocks($this->uuid() ?? $this->getJobId());
    }

    private function newChildJobs(): ChildJobs
    {
        return new ChildJobs($this->uuid() ?? $this->getJobId());
    }

    /** Where pogod cannot postpone, a copy takes the job's place. False: it has steps, or the copy was refused. */
    private function putBack(): bool
    {
        $code = $this->postponement->send($this->queue, $this->hold->lease()->id);
        if ($code !== null) {
            $this->leave(fn () => $code);

            return true;
        }

        if ($this->hasSteps()) {
            return false;
        }
        $answer = $this->pushCopy($this->attempts() - 1, $this->postponement->wholeSeconds());
        if (!Answer::decode($answer)->isAccepted()) {
            return false;
        }
        $this->leave(static fn (Lease $lease): int => $lease->ack());

        return true;
    }

    private function pushCopy(int $attempts, int $delay): string
    {
        $changes = ['attempts' => $attempts] + ($this->isRetried() ? ['retryUntil' => $this->retryUntil()] : []);
        $copy = json_encode($changes + $this->payload(), JSON_UNESCAPED_UNICODE | JSON_THROW_ON_ERROR);

        return Node::push($this->queue, $copy, ['delay' => $delay, 'group' => $this->group()] + Options::of($copy));
    }

    /** Settles a job that may yet throw or call fail(). */
    private function leave(Closure $call): void
    {
        $this->leftEarly = $this->leftEarly || !$this->hold->hasEnded();
        $this->hold->settle($call);
    }

    /** True for a job that is delivered again and again only to be failed: its failed() may be what ends PHP. */
    private function keepsComingBack(): bool
    {
        return $this->getResolvedJob() === null && $this->attempts() > (int) $this->maxTries() + self::CALLS_OF_FAILED;
    }
}
