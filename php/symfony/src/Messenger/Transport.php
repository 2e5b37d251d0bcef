<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Pogod\Node\Code;
use Pogod\Node\Lease;
use Pogod\Symfony\Stamp\DuplicateStamp;
use Pogod\Symfony\Stamp\OutboxStamp;
use Pogod\Symfony\Steps\FailedJobStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\MessageDecodingFailedException;
use Symfony\Component\Messenger\Exception\TransportException;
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

    public function send(Envelope $envelope): Envelope
    {
        $from = $envelope->last(Delivery::class);
        if ($from?->payload->record && !$this->retries->claim($from)) {
            return $envelope; // such as a "skip" in messenger:failed:retry, of a message that has run meanwhile
        }

        $isFailing = $from?->id !== null && $from->reason !== null && !$from->settled;
        $retries = RedeliveryStamp::getRetryCountFromEnvelope($envelope);
        $isRetry = $isFailing && $retries > $from->retries;

        if ($isRetry && $from->queue === $this->queue->name && $from->retry === null) {
            [$from->retry, $id] = [$envelope, $from->job];
        } elseif ($isFailing && $retries === 0 && $envelope->last(SentToFailureTransportStamp::class)) {
            $id = $this->pushCopy($envelope, $from);
        } else {
            return $this->push($envelope, $from);
        }

        return $envelope->with(new TransportMessageIdStamp($id));
    }

    /** @return list<Envelope> */
    public function get(): iterable
    {
        $job = $this->deliveries->take($this->queue->settings);
        if ($job === null) {
            return [];
        }

        $unfinished = $job['unfinished'] ?? ['attempts' => 0];
        $beyond = $unfinished['attempts'] - $this->queue->settings->maxUnfinished;
        if ($beyond >= self::TRIES_TO_GIVE_UP) {
            $this->failUnread($job['id'], $unfinished['reason']);

            return [];
        }

        try {
            $envelope = $this->decode($job['job'], $job['payload'], $job['id']);
        } catch (MessageDecodingFailedException $e) {
            $this->failUnread($job['id'], Failures::reasonOf($e));

            throw $e;
        }

        $delivery = Delivery::of($envelope);
        if (!$this->retries->claim($delivery)) {
            $this->ack($envelope);

            return [];
        }
        $delivery->timeout = $job['timeout'] ?? null;
        $delivery->givenUp = $beyond >= 0 ? "The handler did not finish: {$unfinished['reason']}" : null;

        return [$envelope];
    }

    /**
     * @param list<string> $queueNames
     *
     * @return list<Envelope>
     */
    public function getFromQueues(array $queueNames): iterable
    {
        return in_array($this->queue->name, $queueNames, true) ? $this->get() : [];
    }

    public function ack(Envelope $envelope): void
    {
        $this->settle($envelope, function (Delivery $d): int {
            $code = $d->lease()->ackSoon();

            return $code === Code::FAILED && $this->queue->deleteUnlessRunning($d->job) ? Code::ACCEPTED : $code;
        });
    }

    public function reject(Envelope $envelope): void
    {
        // A command has deleted the copy of a message with steps, so its failed job goes too.
        $delivery = Delivery::of($envelope);
        $failed = $envelope->last(FailedJobStamp::class);
        if ($failed && $delivery->reason === null && !$delivery->isSentAgain && !$delivery->settled) {
            $this->retries->forget($failed->queue, $failed->job);
        }

        $this->settle($envelope, function (Delivery $d) use ($envelope): int {
            // A command has deleted or skipped it in a failure transport that it cannot list. That is no new failure.
            if ($d->reason === null && $envelope->last(SentToFailureTransportStamp::class)) {
                return $d->lease()->ack();
            }

            $code = $this->fail($d, $envelope);
            if ($d->handedOver) {
                $this->retries->forget($d->queue, $d->job);
            }

            return $code;
        });
    }

    public function settings(): Settings
    {
        return $this->queue->settings;
    }

    /** Counts the messages that are ready, as Doctrine's transport does. */
    public function getMessageCount(): int
    {
        return $this->queue->countReady();
    }

    /** @return iterable<Envelope> */
    public function all(?int $limit = null): iterable
    {
        foreach ($this->queue->jobs('ready', $limit ?? PHP_INT_MAX) as $job) {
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
        try {
            return $this->decode($job['id'], $job['payload']);
        } catch (MessageDecodingFailedException $e) {
            $remedy = "To remove it, run \"pogod queue delete {$job['queue']} {$job['id']}\".";

            throw new MessageDecodingFailedException("{$e->getMessage()} $remedy", 0, $e);
        }
    }

    private function decode(string $job, string $text, ?string $deliveryId = null): Envelope
    {
        $payload = Payload::read($text);
        $stamps = [new Delivery($this->queue->name, $job, $payload, $deliveryId), new TransportMessageIdStamp($job)];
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
        $encoded = $this->serializer->encode($envelope->withoutAll(FailedJobStamp::class));

        return $failed
            ? new Payload($encoded, resumes: [$failed->queue, $failed->job])
            : new Payload($encoded, record: $record);
    }

    private function push(Envelope $envelope, ?Delivery $from): Envelope
    {
        // A message that has failed is removed from its queue next, so no rollback may take this push back.
        $hasFailed = ($from?->reason !== null && !$from->settled)
            || $envelope->last(SentToFailureTransportStamp::class);
        $payload = $this->encode($envelope);
        $pushed = $hasFailed ? $this->queue->push($envelope, $payload) : $this->queue->send($envelope, $payload);
        if ($from) {
            $from->isSentAgain = true;
        }

        $envelope = $envelope->withoutAll(OutboxStamp::class);
        if ($pushed['id'] === '') {
            $envelope = $envelope->withoutAll(TransportMessageIdStamp::class);

            return isset($pushed['outbox']) ? $envelope->with($pushed['outbox']) : $envelope;
        }
        $envelope = $envelope->with(new TransportMessageIdStamp($pushed['id']));

        return ($pushed['duplicate'] ?? false) ? $envelope->with(new DuplicateStamp()) : $envelope;
    }

    /** If this failure transport has no room for the copy, the failed job alone keeps the message. */
    private function pushCopy(Envelope $envelope, Delivery $from): string
    {
        $payload = $this->encode($envelope, [$from->queue, $from->job]);
        $from->handedOver = false;
        try {
            $from->copy = [$this->queue->name, $this->queue->push($envelope, $payload)['id']];
        } catch (TransportException $e) {
            if (!in_array($e->getCode(), [Code::FULL, Code::TOO_LARGE, Code::UNKNOWN_QUEUE], true)) {
                throw $e;
            }
            $from->reason = "Not in the failure transport, because {$e->getMessage()}\n$from->reason";
        }

        return $from->copy[1] ?? $from->job;
    }

    /** @param callable(Delivery): int $end settles a delivery that is not retried */
    private function settle(Envelope $envelope, callable $end): void
    {
        $delivery = Delivery::of($envelope);
        if ($delivery->settled) {
            return;
        }

        if ($delivery->id === null) {
            $this->queue->delete($delivery->job);
            $this->retries->removeOther($delivery->payload);
        } else {
            $this->deliveries->settled($delivery->id, $delivery->retry ? $this->retry($delivery) : $end($delivery));
        }
        [$delivery->settled, $delivery->retry] = [true, null];
    }

    private function retry(Delivery $d): int
    {
        $payload = $this->encode($d->retry);
        $code = $d->lease()->releaseAs($payload->text(), Queue::delayOf($d->retry), $d->reason);

        if ($code === Code::UNMET) {
            $code = $this->retryAsNewJob($d, $payload);
        }

        return $code === Code::TOO_LARGE
            ? $d->lease()->fail("Not retried, because it has outgrown max_payload_bytes\n$d->reason")
            : $code;
    }

    /** At feature level 1. If the queue takes no new job, the old one goes back, and this retry is not counted. */
    private function retryAsNewJob(Delivery $d, Payload $payload): int
    {
        try {
            $this->queue->push($d->retry, $payload);
        } catch (TransportException $e) {
            return $e->getCode() === Code::TOO_LARGE
                ? Code::TOO_LARGE
                : $d->lease()->release(max(1, (int) Queue::delayOf($d->retry)));
        }

        return $d->lease()->ack();
    }

    /** The job keeps what a retry in the dashboard needs: which handlers are done, and a count of retries from 0. */
    private function fail(Delivery $d, Envelope $envelope): int
    {
        $reason = $d->reason ?? 'rejected by the application';
        $resumed = $envelope->last(FailedJobStamp::class);
        $kept = $envelope->withoutAll(FailedJobStamp::class)->with(new RedeliveryStamp(0));
        try {
            $text = (new Payload($this->serializer->encode($kept), $d->copy, resumes: $d->payload->resumes))->text();
        } catch (Throwable) { // the handler has put something into its message that cannot be serialized
            return $d->lease()->fail($reason);
        }

        $code = $d->lease()->failAs($text, $reason);
        if ($code !== Code::UNMET && $code !== Code::TOO_LARGE) {
            return $code;
        }
        $d->handedOver = $d->handedOver || ($d->copy !== null && !$resumed); // the job cannot name its copy

        return $d->lease()->fail($reason);
    }

    private function failUnread(string $deliveryId, string $reason): void
    {
        $this->deliveries->settled($deliveryId, (new Lease($this->queue->name, $deliveryId))->fail($reason));
    }
}
