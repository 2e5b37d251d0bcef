<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use BackedEnum;
use DateInterval;
use DateTimeInterface;
use Illuminate\Contracts\Queue\ClearableQueue;
use Illuminate\Contracts\Queue\Queue as QueueContract;
use Illuminate\Queue\DatabaseQueue;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Queue;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Laravel\Dispatch\BulkGate;
use Pogod\Laravel\Dispatch\Router;
use Pogod\Laravel\Framework\Arguments;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Group;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\Postponement;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\Payload\Stepped;
use Pogod\Laravel\Payload\Tags;
use Pogod\Laravel\Pushes\Dispatch;
use Pogod\Laravel\Pushes\Timing;
use Pogod\Laravel\Remote\Polls;
use Pogod\Laravel\Transactions\Databases;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Laravel\Unique\DispatchLock;
use Pogod\Laravel\Unique\InheritedLock;
use Pogod\Pushes\Push;
use Throwable;
use UnitEnum;

/** The queue connection. A push that returns is on disk; any other throws a PogodException. */
final class PogodQueue extends Queue implements QueueContract, ClearableQueue
{
    use InspectsJobs;
    use PushesInBulk;

    /** Seconds that queue:work gets after a job's time-out to fail the job, before the node takes it back. */
    private const TIME_TO_FAIL = 10;

    private readonly BulkGate $gate;

    private ?Rounds $source = null;

    private ?QueueLeases $leases = null;

    /** Set while the loop of a worker script asks for its next job. */
    private ?Offers $offers = null;

    public function __construct(
        private readonly string $default,
        bool $afterCommit,
        private readonly ?float $blockFor = null,
        private readonly mixed $workAhead = null,
    ) {
        $this->gate = new BulkGate();
        $this->dispatchAfterCommit = $afterCommit;
    }

    public function push($job, $data = '', $queue = null)
    {
        return $this->enqueue(null, $job, $data, $queue);
    }

    public function later($delay, $job, $data = '', $queue = null)
    {
        return $this->enqueue($delay, $job, $data, $queue);
    }

    /**
     * Pushes at once, past an outbox and together(): queue:retry forgets its job when this returns.
     *
     * @param array $options those of pogo_queue_push_with; they go before what the payload says
     *
     * @return string pogod's id of the job
     */
    public function pushRaw($payload, $queue = null, array $options = []): string
    {
        $decoded = RawPayload::outline($payload);
        FailedJob::refuseCopy($this->getQueue($queue), $decoded);

        return $this->pushNow($this->pushOf($payload, $queue, $options, $decoded));
    }

    /**
     * Is pushRaw(), also for the copy of a job whose steps are to run again.
     *
     * @param array<string, mixed> $options
     * @return array<string, mixed> the node's answer
     *
     * @internal
     */
    public function send(string $payload, mixed $queue, array $options = []): array
    {
        $push = $this->pushOf($payload, $queue, $options);
        $answer = Node::sender()->pushPastBlock($push);

        return $answer->isAccepted() ? $answer->fields : throw Node::refusal($push, $answer);
    }

    public function pop($queue = null): ?PogodJob
    {
        if ($this->offers) {
            return $this->offers->pop($queue);
        }

        while ($delivery = $this->polls()->take($this->getQueue($queue))) {
            if ($job = $this->jobOf($delivery)) {
                $this->fitLease($job, $delivery);

                return $job;
            }
        }

        return null;
    }

    /** @internal */
    public function popFrom(?Offers $deliveries): void
    {
        $this->offers = $deliveries;
    }

    /**
     * Where pop() asks for jobs, with the extension or without.
     *
     * @internal
     */
    public function polls(): Rounds
    {
        return $this->source ??= Node::isRemote()
            ? new Polls($this->blockFor)
            : new Reservations($this->blockFor, $this->workAhead);
    }

    /**
     * Makes a job of a delivery. One that holds no work for Laravel is settled here, and gives null.
     *
     * @internal
     */
    public function jobOf(Delivery $delivery): ?PogodJob
    {
        $text = LateFailure::unmarked($delivery->payload);
        if ($text !== $delivery->payload && $reason = LateFailure::reasonOf($delivery)) {
            $delivery->attempt->end(Outcome::fail($reason));

            return null;
        }

        $payload = json_decode($text, true);
        $job = new PogodJob($this->container, $this->connectionName, $delivery, is_array($payload) ? $payload : null);

        if (FailureNotice::is($payload)) {
            return tap(FailureNotice::jobOf($job, $payload), fn (?PogodJob $noticed) => $noticed ?? $job->delete());
        }
        if (!is_string($payload['job'] ?? null)) {
            $delivery->attempt->end(Outcome::fail('the payload is not a Laravel job'));

            return null;
        }
        if (!$this->gate->admits($job)) {
            return null;
        }
        if ($job->isRetried() && $job->attempts() === 1) {
            rescue(fn () => Retry::forgetRecord($job, $this->container->make('queue.failer')));
        }

        return $job;
    }

    /** Deletes the jobs that wait, and counts them. Those that run go on. */
    public function clear($queue = null): int
    {
        Arguments::refuseThoseOf(DatabaseQueue::class, 'clear', func_get_args(), known: 1);
        $name = $this->getQueue($queue);

        // A queue that no push has made yet is empty too.
        return $this->size($queue) === 0 ? 0 : Node::expect("clear [$name]", Node::gateway()->clear($name))['count'];
    }

    /**
     * Stops the queue's deliveries on all nodes. It still takes pushes.
     *
     * @param string|null $name only the jobs with this name, which is their class or their displayName()
     */
    public function pause($queue = null, ?string $name = null): void
    {
        Node::expect("pause [{$this->getQueue($queue)}]", Node::gateway()->pause($this->getQueue($queue), $name));
    }

    /** Pauses the queue or a name for a time, in place of its pause before. It returns true, or throws. */
    public function pauseFor(
        DateTimeInterface|DateInterval|int|float $time,
        string|UnitEnum|null $queue = null,
        ?string $name = null,
    ): bool {
        $queue = $this->getQueue($queue);
        $seconds = Postponement::secondsOfPause($time);

        return Node::expect("pause [$queue]", Node::gateway()->pauseFor($queue, $seconds, $name))['ok'];
    }

    /**
     * Ends the queue's pause in pogod, or that of a name. Only queue:resume also ends the one that queue:pause keeps in
     * the cache.
     */
    public function resume($queue = null, ?string $name = null): void
    {
        Node::expect("resume [{$this->getQueue($queue)}]", Node::gateway()->resume($this->getQueue($queue), $name));
    }

    public function getQueue($queue): string
    {
        $name = (string) match (true) {
            $queue instanceof BackedEnum => $queue->value,
            $queue instanceof UnitEnum => $queue->name,
            default => $queue ?: $this->default,
        };

        return method_exists($this, 'resolveQueue') ? $this->resolveQueue($name) : $name; // Queue::forward()
    }

    /** Tags, the group and the key go into the payload, so that a job keeps them through queue:retry. */
    protected function createObjectPayload($job, $queue): array
    {
        $payload = InheritedLock::removeFrom(parent::createObjectPayload($job, $queue), $job);
        if (is_string($job->batchId ?? null)) {
            $payload['data']['batchId'] ??= $job->batchId; // a newer Laravel has put it there
        }
        if (($group = Group::of($job)) !== null) {
            $payload[Group::KEY] = $group;
        }

        return $payload + array_filter([
            'tags' => Tags::of($job),
            Key::MEMBER => Key::of($job),
            ChildMark::MEMBER => ChildMark::isPushing() ? ChildMark::NOTIFY : null,
        ]);
    }

    protected function jobShouldBeEncrypted(mixed $job): bool
    {
        return parent::jobShouldBeEncrypted($job) || EncryptedResults::areNeededByChild();
    }

    /** Tracers make a span of each push(), later() and pushRaw(). As with Redis, only push() calls another of them. */
    private function enqueue(mixed $delay, mixed $job, mixed $data, mixed $queue): mixed
    {
        $lock = new DispatchLock($this->container, $job);

        try {
            Databases::forgetFailedCommits();
            $lock->beforePush();
            $payload = $lock->describeIn($this->createPayload($job, $this->getQueue($queue), $data, $delay));

            // At the rollback of a standby, Laravel itself would free the other job's lock.
            if (Router::isNeeded() || $lock->standby() || $lock->carried()) {
                return (new Router())->push($this->dispatchOf($lock, $payload, $this->getQueue($queue), $delay));
            }

            $options = fn (): array => ['delay' => $this->delayInSeconds($delay)];
            $hasSteps = is_object($job) && Stepped::is(Stepped::classOf($job));
            $push = fn (): string => $delay === null && !$hasSteps
                ? $this->pushRaw($payload, $queue, $options())
                : $this->pushNow($this->pushOf($payload, $queue, $options()), $lock);

            return $this->enqueueUsing($job, $payload, $queue, $delay, fn () => $lock->handOver($push));
        } catch (Throwable $e) {
            $lock->abandon();

            throw $e;
        }
    }

    private function pushNow(Push $push, ?DispatchLock $lock = null): string
    {
        $answer = Node::sender()->pushPastBlock($push);
        $lock?->settle($answer, hasKey: isset($push->options['unique_key']));

        return Dispatch::idOf($push, $answer);
    }

    /**
     * @param array<string, mixed> $options
     * @param array<mixed>|null    $decoded the payload, if the caller has decoded it already
     */
    private function pushOf(string $payload, mixed $queue, array $options, ?array $decoded = null): Push
    {
        $decoded ??= RawPayload::outline($payload);
        $options += Options::ofDecoded($decoded);
        $options += array_filter(['unique_key' => Key::in($decoded)]);

        return new Push($this->getQueue($queue), $payload, $options);
    }

    private function dispatchOf(DispatchLock $lock, string $payload, string $queue, mixed $delay): Dispatch
    {
        $job = $lock->job;
        $decoded = RawPayload::outline($payload);
        $isLaravel10 = !property_exists(JobQueued::class, 'queue');
        $timing = match (true) {
            $this->shouldDispatchAfterCommit($job) && $this->container->bound('db.transactions') => Timing::AfterCommit,
            is_object($job) && ($job->afterCommit ?? null) === false => Timing::BeforeCommit,
            default => Timing::Unsaid,
        };

        return new Dispatch(
            $queue,
            $payload,
            ['delay' => $this->delayInSeconds($delay)] + Options::ofDecoded($decoded),
            Key::in($decoded),
            $lock,
            $timing,
            queueing: fn () => $isLaravel10
                ? $this->raiseJobQueueingEvent($job, $payload)
                : $this->raiseJobQueueingEvent($queue, $job, $payload, $delay),
            queued: fn (string $id) => $isLaravel10
                ? $this->raiseJobQueuedEvent($id, $job, $payload)
                : $this->raiseJobQueuedEvent($queue, $id, $job, $payload, $delay),
        );
    }

    /** A remote lease has its own time to fail the job, and mostly has the job's time-out from the push already. */
    private function fitLease(PogodJob $job, Delivery $delivery): void
    {
        $timeout = $job->timeout() ?? $this->polls()->timeoutOfWorker();
        $lease = $timeout === null ? 0 : Options::timeout($timeout);

        if ($delivery->timeout === null && $lease > 0) {
            $needed = Options::seconds($lease + self::TIME_TO_FAIL);
            $this->leases ??= new QueueLeases();
            if ($job->timeout() !== null || $this->leases->secondsOf($delivery->queue) < $needed) {
                $job->touch($needed);
            }
        } elseif ($lease > ($delivery->timeout ?? INF)) {
            $job->touch($lease);
        }
    }

    private function delayInSeconds($delay): int
    {
        return $delay === null ? 0 : max(0, $this->secondsUntil($delay));
    }
}
