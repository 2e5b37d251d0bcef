<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Generator;
use Illuminate\Queue\Attributes\Delay;
use Illuminate\Support\Collection;
use Pogod\Laravel\Connections;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Steps\ChildJobs;
use Pogod\Laravel\Steps\Key;
use Throwable;

/** The part of PogodQueue that pushes many jobs in few commits. Batches use it. */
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
            Connections::forgetFailedCommits();
            $queue = $this->getQueue($queue);
            $pushes = $jobs->map(fn ($job, int $i) => ['lock' => $locks[$i]] + $this->preparePush($job, $data, $queue));
            if (Outboxes::areConfigured() && !$this->passesOutbox($queue, $pushes)) {
                $this->bulkByDetour($queue, $pushes);

                return;
            }

            [$afterCommit, $now] = $pushes
                ->partition(fn (array $push) => $hasDatabase && $this->shouldDispatchAfterCommit($push['job']));

            ChildJobs::noteBulk($jobs);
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
        $key = Key::in($payload);

        return compact('job', 'queue', 'payload', 'delay', 'options', 'key');
    }

    /** The events get their arguments by name, because versions of Laravel want different ones. */
    private function pushAll(string $queue, Collection $pushes): void
    {
        if ($pushes->isEmpty()) {
            return;
        }

        foreach ($pushes as $push) {
            $this->container->call($this->raiseJobQueueingEvent(...), $push);
        }

        $ids = (new BulkPush($queue, $pushes->all()))->send([...$this->splitIntoCommits($pushes)]);

        foreach ($pushes as $i => $push) {
            $this->container->call($this->raiseJobQueuedEvent(...), ['jobId' => $ids[$i]] + $push);
        }
    }

    /** @return Generator<non-empty-array<int, array>> with the keys of the pushes */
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
        foreach ($pushes as $i => $push) {
            $own = Options::own($push['options'], $shared);
            $needs = [
                $push['key'] === null ? 1 : self::JOBS_IN_COMMIT, // only a single push takes a unique key
                count($push['options']['tags']),
                strlen($push['payload']),
                strlen(json_encode($own)) + 1,
            ];
            if ($commit && min($less($room, $needs)) < 0) {
                yield $commit;
                [$commit, $room] = [[], $empty];
            }
            $commit[$i] = $push;
            $room = $less($room, $needs);
        }

        yield $commit;
    }
}
