<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Generator;
use Illuminate\Queue\Attributes\Delay;
use Illuminate\Support\Collection;
use Throwable;

/** The part of PogodQueue that pushes many jobs in one commit. Batches use it. */
trait PushesInBulk
{
    // The limits of pogo_queue_push_many. Quoting can double the bytes.
    private const JOBS_IN_COMMIT = 1000;
    private const TAGS_IN_COMMIT = 4000;
    private const BYTES_IN_COMMIT = 7 << 20;
    private const OWN_BYTES_IN_COMMIT = 240 << 10; // of the option `each`, as JSON

    public function bulk($jobs, $data = '', $queue = null): void
    {
        $jobs = Collection::wrap($jobs)->values();
        $locks = $jobs->map(fn ($job) => new DispatchLock($this->container, $job));
        $hasDatabase = $this->container->bound('db.transactions');

        try {
            $queue = $this->getQueue($queue);
            [$afterCommit, $now] = $jobs
                ->map(fn ($job, int $i) => ['lock' => $locks[$i]] + $this->preparePush($job, $data, $queue))
                ->partition(fn (array $push) => $hasDatabase && $this->shouldDispatchAfterCommit($push['job']));

            $this->pushAll($queue, $now);
            if ($afterCommit->isNotEmpty()) {
                $this->container['db.transactions']->addCallback(fn () => $this->pushAll($queue, $afterCommit));
            }
        } catch (Throwable $e) {
            $locks->each(fn (DispatchLock $lock) => $lock->free());

            throw $e;
        }
    }

    private function preparePush($job, $data, string $queue): array
    {
        $delay = is_object($job) && class_exists(Delay::class)
            ? $this->getAttributeValue($job, Delay::class, 'delay')
            : $job->delay ?? null;
        $payload = $this->createPayload($job, $queue, $data, $delay);
        $options = ['delay' => $this->delayInSeconds($delay)] + Options::of($payload);

        return compact('job', 'queue', 'payload', 'delay', 'options');
    }

    /** The events get their arguments by name, because versions of Laravel want different ones. */
    private function pushAll(string $queue, Collection $pushes): void
    {
        if ($pushes->isEmpty()) {
            return;
        }

        foreach ($this->splitIntoCommits($pushes) as $commit) {
            foreach ($commit as $push) {
                $this->container->call($this->raiseJobQueueingEvent(...), $push);
            }

            if (!$this->commit($queue, $commit, array_column($commit, 'options'))) {
                foreach ($this->splitByTimes($commit) as $part) {
                    $this->commit($queue, $part->values()->all(), Options::alike($part->pluck('options')->all()));
                }
            }
        }
    }

    /**
     * The jobs of each part share their delay and time-out, so any node takes them. Jobs of one delay keep their order.
     *
     * @return Collection<int, Collection>
     */
    private function splitByTimes(array $pushes): Collection
    {
        $timeout = fn (array $push): ?int => $push['options']['timeout'] ?? null;
        $sameTimeout = fn (array $push, int $i, Collection $run): bool => $timeout($push) === $timeout($run->first());

        return collect($pushes)
            ->groupBy('options.delay')
            ->flatMap(fn (Collection $all): Collection => $all->chunkWhile($sameTimeout));
    }

    /** @return Generator<non-empty-list<array>> */
    private function splitIntoCommits(Collection $pushes): Generator
    {
        $shared = Options::shared($pushes->pluck('options')->all()); // the jobs of each commit share at least these
        $empty = [
            self::JOBS_IN_COMMIT,
            self::TAGS_IN_COMMIT,
            self::BYTES_IN_COMMIT,
            self::OWN_BYTES_IN_COMMIT,
        ];
        $less = fn (array $room, array $needs) => array_map(fn (int $has, int $need) => $has - $need, $room, $needs);

        [$commit, $room] = [[], $empty];
        foreach ($pushes as $push) {
            $own = Options::own($push['options'], $shared);
            $needs = [
                1,
                count($push['options']['tags']),
                strlen($push['payload']),
                strlen(json_encode($own)) + 1,
            ];
            if ($commit && min($less($room, $needs)) < 0) {
                yield $commit;
                [$commit, $room] = [[], $empty];
            }
            $commit[] = $push;
            $room = $less($room, $needs);
        }

        yield $commit;
    }

    /**
     * False: nothing was pushed, because the jobs differ in their times or tries, and the node is too old for that.
     *
     * @param non-empty-list<array<string, mixed>> $all the options of each push
     */
    private function commit(string $queue, array $pushes, array $all): bool
    {
        $options = Options::shared($all);
        $each = array_map(fn (array $one): array => Options::own($one, $options), $all);
        $options += array_filter($each) ? ['each' => $each] : [];

        $ids = DispatchLock::handOver(array_column($pushes, 'lock'), function () use ($queue, $pushes, $options) {
            $answer = Node::pushMany($queue, array_column($pushes, 'payload'), $options);

            return $answer === null ? null : Node::expect("push to [$queue]", $answer)['ids'];
        });

        foreach ($ids ?? [] as $i => $id) {
            $this->container->call($this->raiseJobQueuedEvent(...), ['jobId' => $id] + $pushes[$i]);
        }

        return $ids !== null;
    }
}
