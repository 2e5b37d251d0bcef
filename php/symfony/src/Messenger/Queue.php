<?php

declare(strict_types=1);

namespace Pogod\Symfony\Messenger;

use Closure;
use Exception;
use Generator;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Node\Gateway;
use Pogod\Node\Limits;
use Pogod\Pushes\Block;
use Pogod\Pushes\Dropped;
use Pogod\Pushes\NodeSender;
use Pogod\Pushes\Push;
use Pogod\Symfony\Outbox\Fallback;
use Pogod\Symfony\Outbox\Store;
use Pogod\Symfony\Outbox\Stores;
use Pogod\Symfony\Stamp\GroupStamp;
use Pogod\Symfony\Stamp\OutboxStamp;
use Pogod\Symfony\Stamp\PriorityStamp;
use Pogod\Symfony\Stamp\TagsStamp;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\TransportException;
use Symfony\Component\Messenger\Stamp\DelayStamp;
use Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp;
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
        public readonly Settings $settings,
        private readonly ?Stores $outboxes = null,
        private readonly ?Deduplication $deduplication = null,
    ) {
        $this->name = $settings->queue;
    }

    /** In seconds. A time in the past is now, and a back-off that has grown beyond all reason is cut. */
    public static function delayOf(Envelope $envelope): float
    {
        return min(max(0, ($envelope->last(DelayStamp::class)?->getDelay() ?? 0) / 1000), Limits::MOST_SECONDS);
    }

    /**
     * Sends a message of the application. The id is empty if a step, a block or an outbox pushes the job later.
     *
     * @return array{id: string, duplicate?: bool, outbox?: OutboxStamp}
     */
    public function send(Envelope $envelope, Payload $payload): array
    {
        $release = $this->deduplication?->releaseOf($envelope);

        return $release
            ? $this->sendLocked($envelope, $payload, $release)
            : $this->route($this->pushOf($envelope, $payload));
    }

    /**
     * For a retry or a failed message, which needs the node's own answer. No block and no outbox holds it.
     *
     * @return array{id: string, duplicate?: bool}
     */
    public function push(Envelope $envelope, Payload $payload): array
    {
        return $this->pushNow($this->pushOf($envelope, $payload));
    }

    public function countReady(): int
    {
        return $this->node->figures($this->name, TransportException::class)[0]['pending'];
    }

    /** @return Generator<array<string, mixed>> as pogo_queue_list has them; none before the queue's first push */
    public function jobs(string $state, int $limit = PHP_INT_MAX): Generator
    {
        $pages = $limit > 0 ? $this->node->pages($this->name, $state, min($limit, self::PAGE)) : [];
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
        foreach (['delayed', 'ready', 'reserved'] as $state) { // the way that it may be moving
            foreach ($this->jobs($state) as $job) {
                if ($job['id'] === $id) {
                    return $job;
                }
            }
        }

        return null;
    }

    /** A job that is gone already is no error. */
    public function delete(string $id): void
    {
        $code = $this->node->call('queue_delete', $this->name, $id);
        if ($code !== Code::ACCEPTED && $this->find($id) !== null) {
            throw new TransportException("pogod could not delete job $id of \"$this->name\".", $code);
        }
    }

    /** For a job that was done after its time-out. Deleting one that runs again would interrupt its handler. */
    public function deleteUnlessRunning(string $id): bool
    {
        try {
            foreach ($this->jobs('reserved') as $job) {
                if ($job['id'] === $id) {
                    return false;
                }
            }
        } catch (TransportException) {
            return false;
        }

        return $this->node->call('queue_delete', $this->name, $id) === Code::ACCEPTED;
    }

    /** @return array{id: string, duplicate?: bool, outbox?: OutboxStamp} */
    private function route(Push $push): array
    {
        $store = $this->outboxes?->current();
        $fallback = $store?->fallback();
        if ($fallback && $store->database->inTransaction()) {
            return $this->holdForCommit($store, $fallback, $push);
        }

        $store = $fallback ? null : $store; // without its table, no sweeper would let a push's receipt go
        if (!$store && Block::isOpen()) {
            Block::hold(NodeSender::of($this->node), $push);

            return ['id' => ''];
        }

        $pushed = $store ? $this->pushToOutbox($store, $push) : $this->pushNow($push);
        if ($pushed['duplicate'] ?? false) {
            Dropped::asDuplicate($push, $pushed['id']);
        }

        return $pushed;
    }

    /**
     * For a message with a DeduplicateStamp. Its lock is released unless the message is stored.
     *
     * @return array{id: string, duplicate?: bool, outbox?: OutboxStamp}
     */
    private function sendLocked(Envelope $envelope, Payload $payload, Closure $release): array
    {
        $then = static fn (Answer $answer) => $answer->isAccepted() && !$answer->isDuplicate ? null : $release();
        $store = $this->outboxes?->current();
        $taker = $store?->database->inTransaction() ? $store : null;
        try {
            $taker?->tellOfUnprotected(get_debug_type($envelope->getMessage()), Deduplication::WARNING);
            $sent = $this->route($this->pushOf($envelope, $payload, $then));
        } catch (Throwable $e) {
            $release();

            throw $e;
        }

        match (true) {
            $sent['duplicate'] ?? false => $release(),
            $taker !== null => $taker->releaseAtRollback($release),
            default => Block::flush(), // in a block, the lock would outlive a kill
        };

        return $sent;
    }

    /** @param (Closure(Answer): void)|null $then see Push */
    private function pushOf(Envelope $envelope, Payload $payload, ?Closure $then = null): Push
    {
        $class = get_debug_type($envelope->getMessage());
        $tags = array_merge(...array_column($envelope->all(TagsStamp::class), 'tags'));
        $options = [
            'name' => strlen($class) <= self::NAME_BYTES ? $class : null,
            'delay' => self::delayOf($envelope) ?: null,
            'priority' => $envelope->last(PriorityStamp::class)?->priority,
            'group' => $envelope->last(GroupStamp::class)?->group,
            'tags' => array_values(array_unique($tags)) ?: null,
            'timeout' => $this->settings->timeout,
            'unique_key' => $this->keyOf($envelope, $payload),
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

    /** @return array{id: string, duplicate?: bool} */
    private function pushNow(Push $push): array
    {
        $answer = Answer::to(fn () => NodeSender::pushNow($this->node, $push->queue, $push->payload, $push->options));

        return $answer->isAccepted() ? $answer->fields : throw $this->refusal($push->explain($answer));
    }

    /** @return array{id: string, duplicate?: bool, outbox?: OutboxStamp} */
    private function pushToOutbox(Store $store, Push $push): array
    {
        $this->outboxes->tellIfUnprotected($push->options['name'] ?? 'A message');

        $isHeld = Block::isOpen() && !$store->database->inTransaction();
        try {
            $answer = $store->outbox->push($push);
        } catch (Exception | ValueError $e) {
            throw $this->refusal(new Answer(Code::FAILED, $e->getMessage()), $e);
        }

        if (!$answer->isAccepted()) {
            throw $this->refusal($answer);
        }

        return $answer->id === '' && !$isHeld
            ? ['id' => '', 'outbox' => new OutboxStamp($store->name)]
            : ['id' => $answer->id, 'duplicate' => $answer->isDuplicate];
    }

    /** @return array{id: string} */
    private function holdForCommit(Store $store, Fallback $fallback, Push $push): array
    {
        $store->tellOfUnprotected($push->options['name'] ?? 'A message', Fallback::WARNING);
        $answer = $fallback->hold($push);

        return $answer->isAccepted() ? ['id' => ''] : throw $this->refusal($push->explain($answer));
    }

    private function keyOf(Envelope $envelope, Payload $payload): ?string
    {
        // One copy, even if a worker dies before it has failed the job.
        $from = $envelope->last(Delivery::class);
        if ($payload->record) {
            return "failed:{$payload->record[1]}";
        }
        if ($from && $payload->resumes === [$from->queue, $from->job]) {
            return "failed:$from->job";
        }

        // The job that it came from has the key until it ends, and several failed messages may have had one key.
        if (($from?->queue === $this->name && !$from->settled) || $envelope->last(SentToFailureTransportStamp::class)) {
            return null;
        }

        return $envelope->last(UniqueKeyStamp::class)?->key;
    }

    private function refusal(Answer $answer, ?Throwable $cause = null): TransportException
    {
        return $answer->toException("push to \"$this->name\"", TransportException::class, $cause);
    }
}
