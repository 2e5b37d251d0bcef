<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Exception;
use Generator;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Node\Gateway;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Pogod\Scopes\Scopes;
use Pogod\Symfony\Children\ChildStamp;
use Pogod\Symfony\Outbox\Fallback;
use Pogod\Symfony\Outbox\Store;
use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Stamp\DuplicateStamp;
use Pogod\Symfony\Stamp\GroupStamp;
use Pogod\Symfony\Stamp\OutboxStamp;
use Pogod\Symfony\Stamp\PriorityStamp;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Stamp\ConsumedByWorkerStamp;
use Symfony\Component\Messenger\Stamp\DelayStamp;
use Symfony\Component\Messenger\Stamp\RedeliveryStamp;
use Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp;
use Symfony\Component\Messenger\Stamp\TransportMessageIdStamp;
use Throwable;
use ValueError;

/**
 * The queue of a transport, as any PHP can reach it. Every refusal becomes a TransportException with pogod's code.
 *
 * @internal
 */
final class Queue
{
    private const PAGE = 200;
    private const NAME_BYTES = 256;

    public readonly string $name;

    public function __construct(
        private readonly Gateway $node,
        public readonly Dsn $dsn,
        private readonly ?Stores $outboxes = null,
        private readonly ?Deduplication $deduplication = null,
    ) {
        $this->name = $dsn->queue;
    }

    /** In seconds. A time in the past is now, and a back-off that has grown beyond all reason is cut. */
    public static function delayOf(Envelope $envelope): float
    {
        return min(max(0, ($envelope->last(DelayStamp::class)?->getDelay() ?? 0) / 1000), Limits::MOST_SECONDS);
    }

    /**
     * Sends a message of the application. The lock of its DeduplicateStamp is released unless the message is stored.
     * It gets no id if a scope or an outbox pushes the job later.
     *
     * @param (Closure(Closure(): Envelope): void)|null $onAnswer is called when a block has sent the message. Its
     *                                                            argument returns the envelope, or throws the refusal.
     */
    public function send(Envelope $envelope, Payload $payload, ?Closure $onAnswer = null): Envelope
    {
        $release = $this->deduplication?->releaseOf($envelope);
        $then = static fn (Answer $said) => $said->isAccepted() && !$said->isDuplicate ? null : $release?->__invoke();
        $store = $envelope->last(ChildStamp::class) ? null : $this->outboxes?->current();
        $transaction = $release ? $store?->transaction() : null;
        $afterBlock = !$onAnswer ? $then : function (Answer $said) use ($then, $onAnswer, $envelope, $store): void {
            $then($said);
            $onAnswer(fn (): Envelope => $this->stamp($envelope, $said, $store));
        };
        try {
            if ($transaction) {
                // A transaction implies a store and a release.
                // @mago-expect analysis:possible-method-access-on-null,possibly-null-argument
                $store->tellOfUnprotected(get_debug_type($envelope->getMessage()), Deduplication::WARNING);
            }
            $push = $this->pushOf($envelope, $payload, $afterBlock);
            $answer = $this->route($push, $store);
        } catch (Throwable $e) {
            $release?->__invoke();

            throw $e;
        }

        $then($answer);
        $sent = $this->stamp($envelope, $push->explain($answer), $store);
        if ($answer->isDuplicate) {
            Dropped::asDuplicate($push, $answer->id);
        } elseif ($transaction) {
            $transaction->onDropped($release);
        } elseif ($release) {
            Scopes::flush(); // in a block, the lock would outlive a kill
        }

        return $sent;
    }

    /** Is send() by push(). */
    public function sendNow(Envelope $envelope, Payload $payload): Envelope
    {
        return $this->stamp($envelope, $this->push($envelope, $payload), null);
    }

    /** For a retry or a failed message, which needs the node's own answer. No block and no outbox holds it. */
    public function push(Envelope $envelope, Payload $payload): Answer
    {
        $push = $this->pushOf($envelope, $payload);

        return $push->explain(Answer::to(fn (): Answer => (new NodeSender($this->node))->pushPastBlock($push)));
    }

    public function refusal(Answer $answer, ?Throwable $cause = null): TransportException
    {
        return $answer->toException("push to \"$this->name\"", TransportException::class, $cause);
    }

    public function countReady(): int
    {
        return $this->node->figures($this->name, TransportException::class)[0]['pending'];
    }

    /** @return Generator<array<string, mixed>> as pogo_queue_list has them; none before the queue's first push */
    public function readyJobs(int $limit): Generator
    {
        $pages = $limit > 0 ? $this->node->pages($this->name, 'ready', min($limit, self::PAGE)) : [];
        foreach ($pages as $page) {
            $jobs = $page->expect("list \"$this->name\"", TransportException::class, Code::UNKNOWN_QUEUE)['jobs'] ?? [];
            yield from array_slice($jobs, 0, $limit);

            $limit -= count($jobs);
            if ($limit <= 0) {
                return;
            }
        }
    }

    /** @return array<string, mixed>|null a job that waits or runs */
    public function find(string $id): ?array
    {
        $answer = preg_match('/^\d{1,20}-\d{1,20}$/D', $id) === 1 ? $this->node->job($this->name, $id) : null;
        if ($answer === null || $answer->lacksJob()) {
            return null;
        }

        // For a job that was retried, the answer is about the new one.
        $job = $answer->expect("read job $id of \"$this->name\"", TransportException::class);
        $hasEnded = in_array($job['state'], ['failed', 'completed'], true);

        return $job['id'] === $id && !$hasEnded ? ['queue' => $this->name] + $job : null;
    }

    /** A job that is gone already is no error. */
    public function delete(string $id): void
    {
        $code = $this->node->delete($this->name, $id);
        if ($code !== Code::ACCEPTED && $this->find($id) !== null) {
            throw new TransportException("pogod could not delete job $id of \"$this->name\".", $code);
        }
    }

    /** For a job that was done after its time-out. Deleting one that runs again would interrupt its handler. */
    public function deleteUnlessRunning(string $id): bool
    {
        try {
            $isRunning = ($this->find($id)['state'] ?? null) === 'reserved';
        } catch (TransportException) {
            return false;
        }

        return !$isRunning && $this->node->delete($this->name, $id) === Code::ACCEPTED;
    }

    private function route(Push $push, ?Store $store): Answer
    {
        $name = $push->options['name'] ?? 'A message';
        $fallback = $store?->fallback();
        // @mago-expect analysis:possible-method-access-on-null(3) a fallback implies a store, and a store the outboxes
        if ($fallback && $store->transaction()) {
            $store->tellOfUnprotected($name, Fallback::WARNING);

            return $fallback->hold($push);
        }
        if (!$store || $fallback) { // without its table, no sweeper would let a push's receipt go
            return Answer::to(fn (): Answer => (new NodeSender($this->node))->push($push));
        }

        $this->outboxes->tellIfUnprotected($name);
        try {
            return $store->outbox->push($push);
        } catch (Exception | ValueError $e) {
            throw $this->refusal(new Answer(Code::FAILED, $e->getMessage()), $e);
        }
    }

    /** An earlier id must not pass for that of a job which is pushed later. */
    private function stamp(Envelope $envelope, Answer $answer, ?Store $store): Envelope
    {
        $sent = $envelope->withoutAll(OutboxStamp::class);

        return match (true) {
            !$answer->isAccepted() => throw $this->refusal($answer),
            $answer->isHeld() => $sent->withoutAll(TransportMessageIdStamp::class),
            // Only a row of an outbox has no id.
            // @mago-expect analysis:possibly-null-argument,possibly-null-property-access
            $answer->id === '' => $sent->withoutAll(TransportMessageIdStamp::class)
                ->with(new OutboxStamp($store->name)),
            $answer->isDuplicate => $sent->with(new TransportMessageIdStamp($answer->id), new DuplicateStamp()),
            default => $sent->with(new TransportMessageIdStamp($answer->id)),
        };
    }

    /** @param (Closure(Answer): void)|null $then see Push */
    private function pushOf(Envelope $envelope, Payload $payload, ?Closure $then = null): Push
    {
        $class = get_debug_type($envelope->getMessage());
        $unique = $this->keyOf($envelope, $payload);
        $options = [
            'name' => strlen($class) <= self::NAME_BYTES ? $class : null,
            'delay' => self::delayOf($envelope) ?: null,
            'priority' => $envelope->last(PriorityStamp::class)?->priority,
            'group' => $envelope->last(GroupStamp::class)?->group,
            'tags' => Tags::of($envelope, $payload) ?: null,
            'timeout' => $this->dsn->timeout,
            'default_timeout' => Dsn::DEFAULT_TIMEOUT,
            'unique_key' => $unique?->key,
            'on_duplicate' => $unique?->onDuplicate,
            // Messenger decides when a message has failed.
            'max_attempts' => 0,
            'max_crashes' => 0,
        ];
        if ($envelope->last(SentToFailureTransportStamp::class)) {
            unset($options['priority'], $options['group']); // "skip" in messenger:failed:retry must reach the end
        }

        $given = array_filter($options, static fn (mixed $value): bool => $value !== null && $value !== '');

        return new Push($this->name, $payload->text(), $given, $then);
    }

    private function keyOf(Envelope $envelope, Payload $payload): ?UniqueKeyStamp
    {
        // One copy, even if a worker dies before it has failed the job.
        $from = $envelope->last(JobStamp::class);
        if ($payload->record) {
            return new UniqueKeyStamp("failed:{$payload->record[1]}");
        }
        if ($from && array_slice($payload->resumes ?? [], 0, 2) === [$from->queue, $from->job]) {
            return new UniqueKeyStamp("failed:$from->job");
        }

        // The job that it came from has the key until it ends, and several failed messages may have had one key.
        // The test with ?-> has ruled out null.
        // @mago-expect analysis:possible-method-access-on-null,possibly-null-property-access
        $hasKey = $from?->queue === $this->name && !$from->attempt->hasEnded();
        if ($hasKey || $envelope->last(SentToFailureTransportStamp::class)) {
            return null;
        }

        // One that was delivered before may be older or newer than the holder of its key. So both must run.
        $stamp = $envelope->last(UniqueKeyStamp::class);
        $wasDelivered = $from || $envelope->last(ConsumedByWorkerStamp::class)
            || $envelope->last(RedeliveryStamp::class);

        return $stamp?->onDuplicate !== null && $wasDelivered ? null : $stamp;
    }
}
