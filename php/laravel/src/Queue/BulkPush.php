<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Collection;
use Illuminate\Support\LazyCollection;
use Pogod\Laravel\PogodException;
use Pogod\Node\Answer;
use Pogod\Node\Code;
use Pogod\Pushes;
use RuntimeException;
use Throwable;

/**
 * Sends the commits of one bulk(), and takes them back if one fails.
 *
 * A Bulk keeps the jobs from running meanwhile, and also if nobody is left to take them back. An older pogod has none.
 *
 * @phpstan-type Push array{payload: string, options: array<string, mixed>, lock: DispatchLock, key: ?string}
 *
 * @internal
 */
final class BulkPush
{
    /** Each job takes a commit to delete. Workers skip those for which this many seconds were not enough. */
    private const SECONDS_TO_DELETE = 30;

    private ?Bulk $bulk = null;

    /** @var array<int, string|null> the jobs that pogod may have, by their place; null if the answer was lost */
    private array $ids = [];

    /** @param array<int, Push> $pushes */
    public function __construct(private readonly string $queue, private readonly array $pushes)
    {
    }

    /**
     * @param non-empty-list<non-empty-array<int, Push>> $commits the pushes, under the same keys
     * @return array<int, string> the id of each push
     */
    public function send(array $commits): array
    {
        try {
            if (count($commits) > 1) {
                $this->checkSizes();
                $this->bulk = Bulk::open(collect($this->pushes)->max('options.delay'));
            }
            $state = $this->commitAll($commits);
        } catch (Throwable $e) {
            $this->takeBack();

            throw $e;
        }

        $this->settleLocks(mayRun: $this->ids);

        return $state === BulkState::Whole
            ? $this->ids
            : throw $this->failure('the outcome is unknown, and either all of its jobs run, or none');
    }

    /** The most common refusal is known beforehand, unless the queue is yet to be made. */
    private function checkSizes(): void
    {
        $limit = Node::status($this->queue)[0]['max_payload_bytes'];
        foreach ($this->pushes as $i => $push) {
            if ($limit > 0 && strlen($push['payload']) > $limit) {
                $why = "payload $i is over the queue's max_payload_bytes of $limit";

                throw $this->refusal($push, new Answer(Code::TOO_LARGE, $why));
            }
        }
    }

    /**
     * @param non-empty-list<non-empty-array<int, Push>> $commits
     * @return BulkState Whole, or Open if the outcome is unknown
     */
    private function commitAll(array $commits): BulkState
    {
        $dropped = 'it was interrupted for too long, and none of its jobs runs';

        foreach ($commits as $i => $commit) {
            if ($i > 0 && $this->bulk?->keepOpen() === false) {
                throw $this->failure($dropped);
            }
            if (!$this->commit($commit, array_column($commit, 'options'))) {
                foreach (self::splitByTimes($commit) as $part) {
                    $this->commit($part->all(), Options::alike($part->pluck('options')->all()));
                }
            }
        }

        $state = $this->bulk?->close() ?? BulkState::Whole;

        return $state === BulkState::Dropped ? throw $this->failure($dropped) : $state;
    }

    /**
     * False: nothing was pushed, because the jobs differ in their times or tries, and the node is too old for that.
     *
     * @param non-empty-array<int, Push> $pushes
     * @param non-empty-list<array<string, mixed>> $all the options of each push
     */
    private function commit(array $pushes, array $all): bool
    {
        $options = Options::shared($all);
        $each = array_map(fn (array $one): array => Options::own($one, $options), $all);
        $options += array_filter($each) ? ['each' => $each] : [];

        $payloads = array_column($pushes, 'payload');
        $payloads = $this->bulk ? array_map($this->bulk->mark(...), $payloads) : $payloads;
        $key = reset($pushes)['key'];
        $answer = $key === null
            ? Node::pushMany($this->queue, $payloads, $options)
            : Node::push($this->queue, $payloads[0], ['unique_key' => $key] + $all[0]);
        if ($answer === null) {
            return false;
        }

        $said = Answer::decode($answer);
        if (!$said->isAccepted()) {
            $this->ids += $said->mayHaveTakenPlace() ? array_fill_keys(array_keys($pushes), null) : [];

            throw $this->refusal(self::blamed($pushes, $said), $said);
        }

        $pushed = $said->fields;
        if (isset($pushed['duplicate'])) { // a batch would wait for that job for ever
            throw new RuntimeException("No job of the bulk was queued: [$this->queue] has a job with the key [$key].");
        }
        $this->ids += array_combine(array_keys($pushes), $pushed['ids'] ?? [$pushed['id']]);

        return true;
    }

    /**
     * The jobs of each part share their delay and time-out, so any node takes them. Jobs of one delay keep their order.
     *
     * @param array<int, Push> $pushes
     * @return Collection<int, Collection>
     */
    private static function splitByTimes(array $pushes): Collection
    {
        $timeout = fn (array $push): ?int => $push['options']['timeout'] ?? null;
        $sameTimeout = fn (array $push, int $i, Collection $run): bool => $timeout($push) === $timeout($run->first());

        return collect($pushes)
            ->groupBy('options.delay', preserveKeys: true)
            ->flatMap(fn (Collection $all): Collection => $all->chunkWhile($sameTimeout));
    }

    /** Its own errors are left out, for they have the cause of the push's. The bulk is never closed anyway. */
    private function takeBack(): void
    {
        rescue(fn () => $this->ids ? $this->bulk?->drop() : $this->bulk?->forget(), report: false);

        // Workers begin with the oldest.
        $end = hrtime(true) + self::SECONDS_TO_DELETE * 1e9;
        foreach (array_reverse(array_filter($this->ids), preserve_keys: true) as $i => $id) {
            if (hrtime(true) < $end && !$this->mayHaveBegun($id) && Node::delete($this->queue, $id)) {
                unset($this->ids[$i]);
            }
        }

        $this->settleLocks(mayRun: $this->bulk ? [] : $this->ids);
    }

    /** Without a Bulk, workers may be at a job already. To delete it would interrupt it, and leave no record. */
    private function mayHaveBegun(string $id): bool
    {
        $isReserved = fn (): bool => LazyCollection::make(fn () => yield from Node::jobs($this->queue, 'reserved'))
            ->containsStrict('id', $id);

        return !$this->bulk && rescue($isReserved, true, report: false);
    }

    /** @param array<int, mixed> $mayRun has the places of the jobs that keep their locks */
    private function settleLocks(array $mayRun): void
    {
        foreach ($this->pushes as $i => $push) {
            array_key_exists($i, $mayRun) ? $push['lock']->keep() : $push['lock']->free();
        }
    }

    /**
     * The push that the node names as its "step", or else the largest.
     *
     * @param non-empty-array<int, Push> $pushes of one commit
     * @return Push
     */
    private static function blamed(array $pushes, Answer $refusal): array
    {
        sscanf($refusal->fields['step'] ?? '', 'push.%d', $place);

        return array_values($pushes)[$place ?? -1]
            ?? collect($pushes)->sortBy(fn (array $push): int => strlen($push['payload']))->last();
    }

    /** @param Push $push */
    private function refusal(array $push, Answer $answer): PogodException
    {
        return Node::refusal(new Pushes\Push($this->queue, $push['payload'], $push['options']), $answer);
    }

    private function failure(string $why): PogodException
    {
        return new PogodException("pogod could not finish the bulk for [$this->queue]: $why", PogodException::FAILED);
    }
}
