<?php

declare(strict_types=1);

namespace Pogod;

use ArrayObject;
use Closure;
use DateInterval;
use DateTimeInterface;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Attempts\Report;
use Pogod\Remote\OpenAttempts;
use Pogod\Steps\NodeJournal;
use ValueError;

/** One delivery of a job, as a worker's handler gets it. */
final readonly class Job
{
    /** @var ArrayObject<string, mixed> what changes, although the job does not */
    private ArrayObject $marks;

    /**
     * @param string $id       the delivery, which pogo_queue_ack, _release and _fail settle
     * @param string $queue    the queue that it came from
     * @param string $payload  what was pushed
     * @param int    $attempts handlers started for this job, this one included
     * @param string $job      the job, as pogo_queue_push named it; the same in each attempt
     * @param string $group    its option `group`; '' for none
     */
    public function __construct(
        public string $id,
        public string $queue,
        public string $payload,
        public int $attempts,
        public string $job,
        public string $group = '',
    ) {
        // A script may have required this file without an autoloader.
        class_exists(Attempt::class) || require_once __DIR__ . '/autoload.php';

        $this->marks = new ArrayObject();
    }

    /**
     * Reads the message that frankenphp_handle_request gives to its callable.
     *
     * @throws \JsonException when it is not JSON
     */
    public static function fromMessage(string $message): self
    {
        $m = json_decode($message, true, 16, JSON_THROW_ON_ERROR);

        return new self($m['id'], $m['queue'], $m['payload'], $m['attempts'], $m['job'], $m['group'] ?? '');
    }

    /**
     * Puts the job back without spending an attempt, as `pogo_queue_postpone` does. Worker::run does not ack it then,
     * whatever the answer is.
     *
     * If the node refuses that, the job is released instead. That spends an attempt and holds nothing.
     *
     * @param ''|'group'|'queue' $hold what waits with the job
     *
     * @return int a code of `pogo_queue_release`
     *
     * @throws ValueError for seconds out of bounds, or another hold
     */
    public function postpone(float $seconds = 0.0, string $hold = ''): int
    {
        $this->marks['postponed'] = true;
        $answer = $this->attempt()->end(Outcome::postpone($seconds, $hold));

        return $answer->leavesLease() ? $this->release((int) ceil($seconds)) : $answer->code;
    }

    /** Puts the job back, as `pogo_queue_release` does, and returns its code. It needs no extension. */
    public function release(int $seconds = 0): int
    {
        return $this->attempt()->end(Outcome::release($seconds))->code;
    }

    /** Gives the job up, as `pogo_queue_fail` does, and returns its code. It needs no extension. */
    public function fail(string $reason = ''): int
    {
        return $this->attempt()->end(Outcome::fail($reason))->code;
    }

    /** Gives the attempt more time, as `pogo_queue_touch` does, and returns its code. It needs no extension. */
    public function touch(int $seconds = 0): int
    {
        return $this->attempt()->lease->touch($seconds);
    }

    /**
     * Says how far the job is. Call it as often as you like: pogod writes at most one value a second. The last of many
     * quick calls may show only with the next one. It does not fail if pogod is away.
     *
     * @throws ValueError for a number below 0, or a message of over 1,024 bytes
     */
    public function progress(int|float $done, int|float|null $total = null, string $message = ''): void
    {
        $this->report()->setProgress($done, $total, $message);
    }

    /**
     * Sets what the job leaves if this attempt completes it.
     *
     * @throws ValueError      for a value that is not fit for JSON, or has over 1 MiB as that
     * @throws \LogicException within a step
     */
    public function result(mixed $value): void
    {
        $this->report()->setResult($value);
    }

    /** Adds a line to the output on the job's page, also from a remote worker. Its first 2 KiB are kept. */
    public function log(string $line): void
    {
        $this->report()->log($line);
    }

    /** Whether postpone() was called, or a sleep or a wait has ended the attempt. */
    public function isPostponed(): bool
    {
        return isset($this->marks['postponed']) || ($this->marks['steps'] ?? null)?->suspension() !== null;
    }

    /**
     * Calls $work unless an earlier attempt has finished this step, and returns its result. See Steps::step().
     *
     * @param callable(): mixed $work
     */
    public function step(string $name, callable $work): mixed
    {
        return $this->steps()->step($name, $work);
    }

    /**
     * Is step() with tries and a back-off of its own. See Steps::tryStep().
     *
     * @param callable(): mixed                 $work
     * @param int|float|list<int|float>         $backoff
     * @param (callable(\Throwable): bool)|null $when
     */
    public function tryStep(
        string $name,
        callable $work,
        int $tries = 3,
        int|float|array $backoff = 0,
        ?callable $when = null,
    ): mixed {
        return $this->steps()->tryStep($name, $work, $tries, $backoff, $when);
    }

    /**
     * Runs child jobs, and returns their results by their keys. See Steps::all().
     *
     * @param iterable<Child>|Closure(): iterable<Child> $children
     *
     * @return array<array-key, mixed>
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout = null,
    ): array {
        return $this->steps()->all($name, $children, $timeout);
    }

    /** Lets the job go on after a time, without a process. See Steps::sleep(). */
    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        $this->steps()->sleep($name, $until);
    }

    /** Returns the value of a signal once that has come, or null after the time-out. See Steps::waitFor(). */
    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout = null): mixed
    {
        return $this->steps()->waitFor($name, $timeout);
    }

    /** The steps of this delivery, for code that needs nothing else of it. */
    public function steps(): Steps
    {
        return $this->marks['steps'] ??= new Steps(new NodeJournal($this->attempt()));
    }

    /** A copy for a unit test, such as within Fake::run(). */
    public function withSteps(Steps $steps): self
    {
        $job = new self($this->id, $this->queue, $this->payload, $this->attempts, $this->job, $this->group);
        $job->marks['steps'] = $steps;

        return $job;
    }

    /** @internal */
    public function attempt(): Attempt
    {
        return $this->marks['attempt'] ??= OpenAttempts::find($this->queue, $this->id);
    }

    private function report(): Report
    {
        return ($this->marks['steps'] ?? null)?->fakedReport() ?? $this->attempt()->report();
    }
}
