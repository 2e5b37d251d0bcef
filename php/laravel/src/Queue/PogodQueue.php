<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use BackedEnum;
use DateInterval;
use DateTimeInterface;
use Illuminate\Contracts\Queue\ClearableQueue;
use Illuminate\Contracts\Queue\Queue as QueueContract;
use Illuminate\Queue\Queue;
use Pogod\Laravel\Connections;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Remote\Polls;
use Pogod\Laravel\Steps\FailedJob;
use Pogod\Laravel\Steps\Key;
use Pogod\Laravel\Steps\Stepped;
use Pogod\Node\Answer;
use Pogod\Node\Extension;
use Pogod\Node\Lease;
use Pogod\Pushes\Push;
use Throwable;
use UnitEnum;

/** The queue connection. A push that returns is on disk; any other throws a PogodException. */
final class PogodQueue extends Queue implements QueueContract, ClearableQueue
{
    use InspectsJobs;
    use PushesInBulk;
    use TakesDetours;

    /** Seconds that queue:work gets after a job's time-out to fail the job, before the node takes it back. */
    private const TIME_TO_FAIL = 10;

    /** How often pop() asks again after another worker was quicker. */
    private const LOST_RACES = 20;

    private readonly BulkGate $gate;

    private ?Polls $polls = null;

    /** Set while the loop of a worker script asks for its next job. */
    private ?Deliveries $deliveries = null;

    public function __construct(
        private readonly string $default,
        bool $afterCommit,
        private readonly ?float $blockFor = null,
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
        FailedJob::refuseCopy($this->getQueue($queue), $payload);

        return $this->idOf($this->send($payload, $queue, $options), $payload, $queue, $options);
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
        $queue = $this->getQueue($queue);

        $options += self::optionsOf($payload);
        $answer = Answer::decode(Node::push($queue, $payload, $options));

        return $answer->isAccepted()
            ? $answer->fields
            : throw Node::refusal(new Push($queue, $payload, $options), $answer);
    }

    public function pop($queue = null): ?PogodJob
    {
        if ($this->deliveries) {
            return $this->deliveries->pop($queue);
        }

        $queue = $this->getQueue($queue);
        if (!Extension::isLoaded()) {
            return $this->accept($queue);
        }
        PogodException::unlessExtensionIsLoaded();

        // Null must mean that no job may run: queue:work then sleeps, stops or turns to a less urgent queue.
        for ($race = 0; $race <= self::LOST_RACES; $race++) {
            if ($job = $this->reserve($queue)) {
                return $job;
            }

            $status = Node::status($queue)[0]; // throws without a node, which would look like an empty queue
            if ($status['pending'] === 0 || $status['paused'] || !empty($status['waits_for'])) {
                break;
            }
        }

        return null;
    }

    /** @internal */
    public function popFrom(?Deliveries $deliveries): void
    {
        $this->deliveries = $deliveries;
    }

    /** @internal */
    public function polls(): Polls
    {
        return $this->polls ??= new Polls($this->blockFor);
    }

    /**
     * Makes a job of a delivery. One that holds no work for Laravel is settled here, and gives null.
     *
     * @internal
     */
    public function jobOf(array $delivery): ?PogodJob
    {
        if ($reason = LateFailure::reasonOf($delivery)) {
            (new Lease($delivery['queue'], $delivery['id']))->fail($reason);

            return null;
        }

        $delivery['payload'] = LateFailure::unmarked($delivery['payload']);
        $payload = json_decode($delivery['payload'], true);
        $job = new PogodJob($this->container, $this->connectionName, $delivery, is_array($payload) ? $payload : null);

        if (FailureNotice::is($payload)) {
            return tap(FailureNotice::jobOf($job, $payload), fn (?PogodJob $noticed) => $noticed ?? $job->delete());
        }
        if (!is_string($payload['job'] ?? null)) {
            (new Lease($delivery['queue'], $delivery['id']))->fail('the payload is not a Laravel job');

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
        // A queue that no push has made yet is empty too.
        return $this->size($queue) === 0 ? 0 : Node::change('clear', $this->getQueue($queue));
    }

    /** Stops the queue's deliveries on all nodes. It still takes pushes. */
    public function pause($queue = null): void
    {
        Node::change('pause', $this->getQueue($queue));
    }

    /** Pauses the queue for a time, in place of any pause before. False: pogod is too old, and nothing has changed. */
    public function pauseFor(DateTimeInterface|DateInterval|int|float $time, string|UnitEnum|null $queue = null): bool
    {
        return Node::pauseFor($this->getQueue($queue), max(0.001, Postponement::secondsOf($time)));
    }

    public function resume($queue = null): void
    {
        Node::change('resume', $this->getQueue($queue));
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
        $payload = parent::createObjectPayload($job, $queue);
        if (is_string($job->batchId ?? null)) {
            $payload['data']['batchId'] ??= $job->batchId; // a newer Laravel has put it there
        }
        if (($group = Group::of($job)) !== null) {
            $payload[Group::KEY] = $group;
        }

        return $payload + array_filter(['tags' => Tags::of($job), Key::MEMBER => Key::of($job)]);
    }

    /** Tracers make a span of each push(), later() and pushRaw(). As with Redis, only push() calls another of them. */
    private function enqueue(mixed $delay, mixed $job, mixed $data, mixed $queue): mixed
    {
        $lock = new DispatchLock($this->container, $job);

        try {
            Connections::forgetFailedCommits();
            $lock->beforePush();
            $payload = $lock->describeIn($this->createPayload($job, $this->getQueue($queue), $data, $delay));

            // At the rollback of a standby, Laravel itself would free the other job's lock.
            if (Detour::isNeeded() || $lock->isOfStandby()) {
                return $this->pushByDetour($job, $payload, $this->getQueue($queue), $delay, $lock);
            }

            $options = fn (): array => ['delay' => $this->delayInSeconds($delay)];
            $hasSteps = is_object($job) && Stepped::is(Stepped::classOf($job));
            $push = fn (): string => match (true) {
                $hasSteps => $this->pushWithSteps($payload, $queue, $options(), $lock),
                $delay === null => $this->pushRaw($payload, $queue, $options()),
                default => $this->idOf($this->send($payload, $queue, $options()), $payload, $queue, $options()),
            };

            return $this->enqueueUsing($job, $payload, $queue, $delay, fn () => DispatchLock::handOver([$lock], $push));
        } catch (Throwable $e) {
            $lock->free();

            throw $e;
        }
    }

    /** @param array<string, mixed> $options */
    private function pushWithSteps(string $payload, mixed $queue, array $options, DispatchLock $lock): string
    {
        $answer = $this->send($payload, $queue, $options);

        // Another job has its signalKey(). Within a step that is not known, and a lock is freed in doubt.
        if (isset($answer['duplicate']) || (isset($answer['collected']) && Key::in($payload) !== null)) {
            $lock->free();
        }

        return $this->idOf($answer, $payload, $queue, $options);
    }

    /**
     * @param array<string, mixed> $answer  to a push
     * @param array<string, mixed> $options
     */
    private function idOf(array $answer, string $payload, mixed $queue, array $options): string
    {
        if (isset($answer['duplicate'])) {
            $push = new Push($this->getQueue($queue), $payload, $options + self::optionsOf($payload));
            DroppedJob::atDispatch($push, $answer['id']);
        }

        return $answer['id'];
    }

    /** @return array<string, mixed> */
    private static function optionsOf(string $payload): array
    {
        return Options::of($payload) + array_filter(['unique_key' => Key::in($payload)]);
    }

    private function reserve(string $queue): ?PogodJob
    {
        while ($delivery = Lease::reserve($queue)) {
            $job = $this->jobOf($delivery);
            if ($job?->timeout() > 0) {
                $job->touch(Options::seconds($job->timeout()) + self::TIME_TO_FAIL);
            }
            if ($job) {
                return $job;
            }
        }

        return null;
    }

    /** Is reserve() for a remote worker. The node mostly knows a job's time-out from its push, which saves a call. */
    private function accept(string $queue): ?PogodJob
    {
        do {
            $delivery = $this->polls()->take($queue);
            $job = $delivery ? $this->jobOf($delivery) : null;
        } while ($delivery && !$job);

        if ($job?->timeout() !== null && Options::timeout($job->timeout()) > $delivery['timeout']) {
            $job->touch(Options::timeout($job->timeout()));
        }

        return $job;
    }

    private function delayInSeconds($delay): int
    {
        return max(0, $this->secondsUntil($delay ?? 0));
    }
}
