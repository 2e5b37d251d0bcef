<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Pogod\Answers\Code;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Symfony\Children\ChildStamp;
use Pogod\Symfony\Steps\FailedJobStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\MessageDecodingFailedException;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\RedeliveryStamp;
use Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp;
use Symfony\Component\Messenger\Stamp\TransportMessageIdStamp;
use Symfony\Component\Messenger\Transport\Receiver\ListableReceiverInterface;
use Symfony\Component\Messenger\Transport\Receiver\MessageCountAwareInterface;
use Symfony\Component\Messenger\Transport\Receiver\QueueReceiverInterface;
use Symfony\Component\Messenger\Transport\Serialization\SerializerInterface;
use Symfony\Component\Messenger\Transport\TransportInterface;
use Throwable;

/**
 * A queue of pogod as a transport of Messenger.
 *
 * For a retry, Messenger sends a changed envelope, and then acks or rejects the first. Here the two calls become one
 * release with a new payload. So the message stays one job, with its history and its place in an ordered group.
 *
 * @internal
 */
class Transport implements
    TransportInterface,
    ListableReceiverInterface,
    MessageCountAwareInterface,
    QueueReceiverInterface
{
    /** If giving up a message ends PHP so often too, its job is failed without a look at it. */
    private const TRIES_TO_GIVE_UP = 3;

    public function __construct(
        private readonly Queue $queue,
        private readonly Deliveries $deliveries,
        private readonly RetryGuard $retries,
        private readonly SerializerInterface $serializer,
    ) {
    }

    /** @param (Closure(Closure(): Envelope): void)|null $onAnswer see Queue::send() */
    public function send(Envelope $envelope, ?Closure $onAnswer = null): Envelope
    {
        $from = $envelope->last(JobStamp::class);
        if ($from?->payload->record && !$this->retries->claim($from)) {
            return $envelope; // such as a "skip" in messenger:failed:retry, of a message that has run meanwhile
        }

        // A message that is failing has a stamp.
        // @mago-expect analysis:possible-method-access-on-null,possibly-null-property-access(3)
        // @mago-expect analysis:possibly-null-argument(3)
        $isFailing = $from?->reason !== null && $from->isRunning();
        $retries = RedeliveryStamp::getRetryCountFromEnvelope($envelope);
        $isRetry = $isFailing && $retries > $from->retries;

        if ($isRetry && $from->queue === $this->queue->name && !$this->deliveries->sentOn($from)->retry) {
            $this->deliveries->sentOn($from)->retry = $envelope;
            $id = $from->job;
        } elseif ($isFailing && $retries === 0 && $envelope->last(SentToFailureTransportStamp::class)) {
            $id = $this->pushCopy($envelope, $from);
        } else {
            return $this->push($envelope, $from, $onAnswer);
        }

        return $envelope->with(new TransportMessageIdStamp($id));
    }

    /**
     * @param int $fetchSize only a hint: the time of a second job would run while the first is handled
     *
     * @return list<Envelope>
     */
    public function get(int $fetchSize = 1): iterable
    {
        $job = $this->deliveries->take($this->queue->dsn);
        if ($job === null) {
            return [];
        }

        $beyond = ($job->unfinished['attempts'] ?? 0) - $this->queue->dsn->maxUnfinished;
        if ($beyond >= self::TRIES_TO_GIVE_UP) {
            // Only a job with unfinished attempts is beyond the limit.
            // @mago-expect analysis:possibly-null-argument,possibly-null-array-access(2)
            $this->failUnread($job, $job->unfinished['reason']);

            return [];
        }

        $payload = Payload::read($job->payload);
        $givenUp = $beyond >= 0 ? "The handler did not finish: {$job->unfinished['reason']}" : null;
        $stamp = new JobStamp(
            $job->queue,
            $job->job,
            $payload,
            $job->attempt,
            $job->timeout,
            $givenUp,
            isChild: $job->isChild,
            attempts: $job->attempts,
        );
        try {
            $envelope = $this->decode($stamp);
        } catch (MessageDecodingFailedException $e) {
            $this->failUnread($job, Failures::reasonOf($e));

            throw $e;
        }

        if (!$this->retries->claim($stamp)) {
            $this->ack($envelope);

            return [];
        }

        $stamp->results->restore($payload->result, $job->attempt->report());

        return [$envelope];
    }

    /**
     * @param array<string> $queueNames
     *
     * @return list<Envelope>
     */
    public function getFromQueues(array $queueNames, int $fetchSize = 1): iterable
    {
        return in_array($this->queue->name, $queueNames, true) ? $this->get() : [];
    }

    public function ack(Envelope $envelope): void
    {
        $this->settle($envelope, function (JobStamp $stamp) use ($envelope): int {
            // A middleware may ack before the handler has run.
            $hasRun = count($envelope->all(HandledStamp::class)) > count($stamp->payload->handled);
            $outcome = $hasRun ? Outcome::done() : Outcome::ack(mayLag: true);
            $code = $stamp->attempt->end($outcome)->code;

            // A child that is late runs again. Deleted, it would count as cancelled, and have no result.
            $mayDelete = $code === Code::FAILED && !$stamp->isChild;

            return $mayDelete && $this->queue->deleteUnlessRunning($stamp->job) ? Code::ACCEPTED : $code;
        });
    }

    public function reject(Envelope $envelope): void
    {
        // A command has deleted a copy that only stands for its failed job, so that job goes too.
        $stamp = JobStamp::of($envelope);
        $failed = $envelope->last(FailedJobStamp::class);
        $isSentAgain = $this->deliveries->sentOn($stamp)->isSentAgain;
        if ($failed && $stamp->reason === null && !$isSentAgain && !$stamp->attempt->hasEnded()) {
            $this->retries->forget($failed->queue, $failed->job);
        }

        $this->settle($envelope, function (JobStamp $stamp) use ($envelope): int {
            // A command has deleted or skipped it in a failure transport that it cannot list. That is no new failure.
            if ($stamp->reason === null && $envelope->last(SentToFailureTransportStamp::class)) {
                return $stamp->attempt->end(Outcome::ack())->code;
            }

            return $this->fail($envelope, $stamp);
        });
    }

    public function dsn(): Dsn
    {
        return $this->queue->dsn;
    }

    /** Counts the messages that are ready, as Doctrine's transport does. */
    public function getMessageCount(): int
    {
        return $this->queue->countReady();
    }

    /** @return iterable<Envelope> */
    public function all(?int $limit = null): iterable
    {
        foreach ($this->queue->readyJobs($limit ?? PHP_INT_MAX) as $job) {
            yield $this->decodeListed($job);
        }
    }

    public function find(mixed $id): ?Envelope
    {
        $job = $this->queue->find(trim((string) $id));

        return $job === null ? null : $this->decodeListed($job);
    }

    /** @param array<string, mixed> $job */
    private function decodeListed(array $job): Envelope
    {
        $payload = Payload::read($job['payload']);
        try {
            return $this->decode(new JobStamp($job['queue'], $job['id'], $payload, new Attempt(null)));
        } catch (MessageDecodingFailedException $e) {
            $remedy = "To remove it, run \"pogod queue delete {$job['queue']} {$job['id']}\".";

            throw new MessageDecodingFailedException("{$e->getMessage()} $remedy", 0, $e);
        }
    }

    private function decode(JobStamp $stamp): Envelope
    {
        $payload = $stamp->payload;
        $stamps = [$stamp, new TransportMessageIdStamp($stamp->job)];
        foreach ($payload->handled as $name) {
            $stamps[] = new HandledStamp(null, $name);
        }
        if ($payload->resumes) {
            $stamps[] = new FailedJobStamp(...$payload->resumes);
        }

        return $this->serializer->decode($payload->encoded)
            ->withoutAll(TransportMessageIdStamp::class)
            ->with(...$stamps);
    }

    /** @param array{string, string}|null $record the failed job of a copy */
    private function encode(Envelope $envelope, ?array $record = null): Payload
    {
        $failed = $envelope->last(FailedJobStamp::class);
        $encoded = $this->serializer->encode(
            $envelope->withoutAll(FailedJobStamp::class)->withoutAll(JobStamp::class)->withoutAll(ChildStamp::class),
        );
        $result = $envelope->last(JobStamp::class)?->results->toCarry($envelope->all(HandledStamp::class));

        return $failed
            ? new Payload($encoded, resumes: array_values($failed->__serialize()), result: $result)
            : new Payload($encoded, record: $record, result: $result);
    }

    /** @param (Closure(Closure(): Envelope): void)|null $onAnswer */
    private function push(Envelope $envelope, ?JobStamp $from, ?Closure $onAnswer): Envelope
    {
        // A message that has failed is removed from its queue next, so no rollback may take this push back.
        // The test with ?-> has ruled out null.
        // @mago-expect analysis:possible-method-access-on-null,possibly-null-property-access
        $hasFailed = ($from?->reason !== null && !$from->attempt->hasEnded())
            || $envelope->last(SentToFailureTransportStamp::class);
        $payload = $this->encode($envelope);
        $sent = $hasFailed
            ? $this->queue->sendNow($envelope, $payload)
            : $this->queue->send($envelope, $payload, $onAnswer);
        if ($from) {
            $this->deliveries->sentOn($from)->isSentAgain = true;
        }

        return $sent;
    }

    /** If this failure transport has no room for the copy, the failed job alone keeps the message. */
    private function pushCopy(Envelope $envelope, JobStamp $from): string
    {
        $answer = $this->queue->push($envelope, $this->encode($envelope, [$from->queue, $from->job]));
        if ($answer->isAccepted()) {
            $this->deliveries->sentOn($from)->copy = [$this->queue->name, $answer->id];
        } elseif ($answer->blamesQueue() || $answer->code === Code::TOO_LARGE) {
            $this->deliveries->sentOn($from)->refusal = $this->queue->refusal($answer)->getMessage();
        } else {
            throw $this->queue->refusal($answer);
        }

        return $answer->id ?: $from->job;
    }

    /** @param callable(JobStamp): int $end ends the attempt of a job that was delivered, and is not retried */
    private function settle(Envelope $envelope, callable $end): void
    {
        $stamp = JobStamp::of($envelope);
        if ($stamp->isRunning()) {
            $retry = $this->deliveries->takeRetry($stamp);
            $this->deliveries->settled($stamp->job, $retry ? $this->retry($retry) : $end($stamp));
        } elseif (!$stamp->attempt->hasEnded()) {
            $this->queue->delete($stamp->job);
            $this->retries->removeOther($stamp->payload);
            $stamp->attempt->end(Outcome::ack());
        }
    }

    private function retry(Envelope $retry): int
    {
        $from = JobStamp::of($retry);
        $payload = $this->encode($retry);
        $delay = Queue::delayOf($retry);
        // @mago-expect analysis:possibly-null-argument only a message with a reason is retried
        $answer = $from->attempt->end(Outcome::releaseAs($payload->text(), $delay, $from->reason));
        if (!$answer->leavesLease()) {
            return $answer->code;
        }

        // If the node has refused it for another reason than its size, the job goes back with its old count.
        return $from->attempt->end(match ($answer->code) {
            Code::TOO_LARGE => Outcome::fail("Not retried, because it has outgrown max_payload_bytes\n$from->reason"),
            default => Outcome::release(max(1, (int) $delay), (string) $from->reason),
        })->code;
    }

    private function fail(Envelope $envelope, JobStamp $stamp): int
    {
        $reason = $stamp->reason ?? 'rejected by the application';
        $sent = $this->deliveries->sentOn($stamp);
        if ($sent->refusal !== null) {
            $reason = "Not in the failure transport, because $sent->refusal\n$reason";
        }

        // No failed job may stay for a message that runs elsewhere without its knowledge.
        $isHandedOver = $stamp->isHandedOver && $sent->copy === null && $sent->refusal === null;
        $answer = $stamp->attempt->end(Outcome::fail($reason, $this->failedPayload($envelope, $stamp, $sent->copy)));
        if ($answer->leavesLease()) {
            $isHandedOver = $isHandedOver || ($sent->copy !== null && !$envelope->last(FailedJobStamp::class));
            $answer = $stamp->attempt->end(Outcome::fail($reason));
        }
        if ($isHandedOver) {
            $this->retries->forget($stamp->queue, $stamp->job);
        }

        return $answer->code;
    }

    /**
     * The job keeps what a retry in the dashboard needs: which handlers are done, and a count of retries from 0.
     *
     * @param array{string, string}|null $copy
     */
    private function failedPayload(Envelope $envelope, JobStamp $stamp, ?array $copy): ?string
    {
        try {
            $next = $this->encode($envelope->with(new RedeliveryStamp(0)));

            return (new Payload($next->encoded, $copy, null, $stamp->payload->resumes, result: $next->result))->text();
        } catch (Throwable) { // the handler has put something into its message that cannot be serialized
            return null;
        }
    }

    private function failUnread(Delivery $job, string $reason): void
    {
        $this->deliveries->settled($job->job, $job->attempt->end(Outcome::fail($reason))->code);
    }
}
