<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dispatch;

use Generator;
use Pogod\Answers\Answer;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Pushes\Dispatch;
use Pogod\Pushes\Push;
use RuntimeException;
use Throwable;

/**
 * Sends the commits of one bulk(), and takes them back if one fails.
 *
 * A Bulk keeps the jobs from running meanwhile, and also if nobody is left to take them back.
 *
 * @internal
 */
final class BulkPush
{
    // The limits of pogo_queue_push_many. Quoting can double the bytes.
    private const JOBS_IN_COMMIT = 1000;
    private const TAGS_IN_COMMIT = 4000;
    private const BYTES_IN_COMMIT = 7 << 20;
    private const OWN_BYTES_IN_COMMIT = 240 << 10; // of the option `each`, as JSON

    /** Each job takes a commit to delete. Workers skip those for which this many seconds were not enough. */
    private const SECONDS_TO_DELETE = 30;

    private ?Bulk $bulk = null;

    /** @var array<int, string|null> the jobs that pogod may have, by their place; null if the answer was lost */
    private array $ids = [];

    /** @param array<int, Dispatch> $pushes */
    private function __construct(private readonly string $queue, private readonly array $pushes)
    {
    }

    /** @param array<int, Dispatch> $pushes to one queue */
    public static function send(array $pushes): void
    {
        foreach ($pushes as $push) {
            ($push->queueing)();
        }

        $ids = $pushes === [] ? [] : (new self(reset($pushes)->queue, $pushes))->sendAll();

        foreach ($pushes as $i => $push) {
            ($push->queued)($ids[$i]);
        }
    }

    /** @return array<int, string> the id of each push */
    private function sendAll(): array
    {
        $commits = [...$this->splitIntoCommits()];
        try {
            if (count($commits) > 1) {
                $this->openBulk();
            }
            $state = $this->commitAll($commits);
        } catch (Throwable $e) {
            $this->takeBack();

            throw $e;
        }

        $this->settleLocks($state === BulkState::Whole ? $this->ids : array_fill_keys(array_keys($this->ids), null));

        // @mago-expect analysis:invalid-return-statement a whole bulk has every id
        return $state === BulkState::Whole
            ? $this->ids
            : throw $this->failure('the outcome is unknown, and either all of its jobs run, or none');
    }

    /** @return Generator<non-empty-array<int, Dispatch>> with the keys of the pushes */
    private function splitIntoCommits(): Generator
    {
        $shared = Options::shared(array_column($this->pushes, 'options')); // each commit's jobs share at least these
        $empty = [self::JOBS_IN_COMMIT, self::TAGS_IN_COMMIT, self::BYTES_IN_COMMIT, self::OWN_BYTES_IN_COMMIT];

        [$commit, $room] = [[], $empty];
        foreach ($this->pushes as $i => $push) {
            $jobs = $push->key === null ? 1 : self::JOBS_IN_COMMIT; // only a single push takes a unique key
            $tags = count($push->options['tags']);
            $bytes = strlen($push->payload);
            // @mago-expect analysis:possibly-false-argument the options come from a payload's JSON
            $ownBytes = strlen(json_encode(Options::own($push->options, $shared))) + 1;

            if ($commit && ($jobs > $room[0] || $tags > $room[1] || $bytes > $room[2] || $ownBytes > $room[3])) {
                yield $commit;
                [$commit, $room] = [[], $empty];
            }
            $commit[$i] = $push;
            $room = [$room[0] - $jobs, $room[1] - $tags, $room[2] - $bytes, $room[3] - $ownBytes];
        }

        // @mago-expect analysis:invalid-yield-value-type there is at least one push
        yield $commit;
    }

    private function openBulk(): void
    {
        $this->checkSizes();
        $this->bulk = Bulk::open(collect($this->pushes)->max('options.delay'));
    }

    /** The most common refusal is known beforehand, unless the queue is yet to be made. */
    private function checkSizes(): void
    {
        $limit = Node::status($this->queue)[0]['max_payload_bytes'];
        foreach ($this->pushes as $i => $push) {
            if ($limit > 0 && strlen($push->payload) > $limit) {
                $why = "payload $i is over the queue's max_payload_bytes of $limit";

                throw $push->refusal(new Answer(Code::TOO_LARGE, $why));
            }
        }
    }

    /**
     * @param non-empty-list<non-empty-array<int, Dispatch>> $commits
     * @return BulkState Whole, or Open if the outcome is unknown
     */
    private function commitAll(array $commits): BulkState
    {
        $dropped = 'it was interrupted for too long, and none of its jobs runs';

        while ($commits !== []) {
            if ($this->ids !== [] && $this->bulk?->keepOpen() === false) {
                throw $this->failure($dropped);
            }
            $halves = $this->commitOrHalve(array_shift($commits));
            if ($halves !== [] && $commits === [] && $this->ids === []) {
                $this->openBulk();
            }
            array_unshift($commits, ...$halves);
        }

        $state = $this->bulk?->close() ?? BulkState::Whole;

        return $state === BulkState::Dropped ? throw $this->failure($dropped) : $state;
    }

    /**
     * @param non-empty-array<int, Dispatch> $pushes
     * @return list<non-empty-array<int, Dispatch>> none, unless the pushes are too much for a proxy
     */
    private function commitOrHalve(array $pushes): array
    {
        try {
            $this->commit($pushes);
        } catch (PogodException $e) {
            throw_unless(count($pushes) > 1 && Answer::behind($e)->says('proxy_limit'), $e);

            // @mago-expect analysis:invalid-return-statement no chunk is empty
            return array_chunk($pushes, intdiv(count($pushes) + 1, 2), preserve_keys: true);
        }

        return [];
    }

    /** @param non-empty-array<int, Dispatch> $pushes */
    private function commit(array $pushes): void
    {
        $all = array_column($pushes, 'options');
        $options = Options::shared($all);
        $each = array_map(fn (array $one): array => Options::own($one, $options), $all);
        $options += array_filter($each) ? ['each' => $each] : [];

        $payloads = array_column($pushes, 'payload');
        $payloads = $this->bulk ? array_map($this->bulk->mark(...), $payloads) : $payloads;
        $key = reset($pushes)->key;
        $answer = $key === null
            ? Node::sender()->pushMany($this->queue, $payloads, $options)
            : Node::sender()->pushPastBlock(new Push($this->queue, $payloads[0], ['unique_key' => $key] + $all[0]));

        if (!$answer->isAccepted()) {
            $this->ids += $answer->mayHaveTakenPlace() ? array_fill_keys(array_keys($pushes), null) : [];

            throw self::blamed($pushes, $answer)->refusal($answer);
        }

        if ($answer->isDuplicate) { // a batch would wait for that job for ever
            throw new RuntimeException("No job of the bulk was queued: [$this->queue] has a job with the key [$key].");
        }
        $this->ids += array_combine(array_keys($pushes), $answer->fields['ids'] ?? [$answer->id]);
    }

    /** Its own errors are left out, for they have the cause of the push's. The bulk is never closed anyway. */
    private function takeBack(): void
    {
        rescue(fn () => $this->ids ? $this->bulk?->drop() : $this->bulk?->forget(), report: false);

        // Workers begin with the oldest.
        $end = Clock::now() + self::SECONDS_TO_DELETE;
        foreach (array_reverse(array_filter($this->ids), preserve_keys: true) as $i => $id) {
            $mayDelete = $this->bulk && Clock::now() < $end; // without a Bulk, a worker may be at the job already
            if ($mayDelete && Node::gateway()->delete($this->queue, $id) === Code::ACCEPTED) {
                unset($this->ids[$i]);
            }
        }

        $this->settleLocks(mayRun: $this->bulk ? [] : $this->ids);
    }

    /** @param array<int, string|null> $mayRun by place, the id of each job that will run, and null for one that may */
    private function settleLocks(array $mayRun): void
    {
        foreach ($this->pushes as $i => $push) {
            match (true) {
                isset($mayRun[$i]) => $push->lock->keep(),
                array_key_exists($i, $mayRun) => $push->lock->shorten(),
                default => $push->lock->free(),
            };
        }
    }

    /**
     * The push that the node names as its "step", or else the largest.
     *
     * @param non-empty-array<int, Dispatch> $pushes of one commit
     */
    private static function blamed(array $pushes, Answer $refusal): Dispatch
    {
        sscanf($refusal->fields['step'] ?? '', 'push.%d', $place);

        return array_values($pushes)[$place ?? -1]
            ?? collect($pushes)->sortBy(fn (Dispatch $push): int => strlen($push->payload))->last();
    }

    private function failure(string $why): PogodException
    {
        return new PogodException("pogod could not finish the bulk for [$this->queue]: $why", PogodException::FAILED);
    }
}
