<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateTimeInterface;
use Generator;
use Illuminate\Queue\Failed\CountableFailedJobProvider;
use Illuminate\Queue\Failed\FailedJobProviderInterface;
use Illuminate\Queue\Failed\PrunableFailedJobProvider;
use Illuminate\Support\Carbon;
use Pogod\Laravel\WithoutExtension;
use Throwable;

/**
 * pogod's failed jobs, for queue:failed, retry, retry-batch, forget, flush and prune-failed.
 *
 * A job is listed by pogod's id, and also found by its UUID, which is what a batch knows. Jobs of other connections
 * stay with the provider that config/queue.php names, and are listed after pogod's.
 */
final class FailedJobs implements FailedJobProviderInterface, CountableFailedJobProvider, PrunableFailedJobProvider
{
    /** @var array<string, array{string, string}> queue and cursor by id: retrying all reads one page for each job */
    private array $places = [];

    /** @var array<string, array|null> what find() has found last, under the id that it was asked for */
    private array $found = [];

    public function __construct(
        private readonly string $connection,
        private readonly FailedJobProviderInterface $others,
    ) {
    }

    /** pogod has its own jobs already. */
    public function log($connection, $queue, $payload, $exception)
    {
        return Connector::drives($connection) ? null : $this->others->log($connection, $queue, $payload, $exception);
    }

    /** For a job of which pogod could not keep a record. */
    public function logWithOthers(PogodJob $job, Throwable $e): void
    {
        $this->others->log($job->getConnectionName(), $job->getQueue(), $job->getRawBody(), $e);
    }

    public function ids($queue = null): array
    {
        return [...$this->newestFirst($queue, fn (array $job) => $job['id']), ...$this->others->ids($queue)];
    }

    public function all(): array
    {
        return [...$this->newestFirst(null, $this->record(...)), ...$this->others->all()];
    }

    public function find($id): ?object
    {
        $job = $this->search((string) $id);
        $this->found = [$id => $job];
        if ($job) {
            return $this->record($job);
        }

        return $this->isPogods((string) $id) ? null : $this->others->find($id);
    }

    public function forget($id): bool
    {
        // queue:retry finds, pushes and forgets. By then the new job may have failed with the same UUID, and must stay.
        $job = array_key_exists($id, $this->found) ? $this->found[$id] : $this->search((string) $id);
        $this->found = [];
        if ($job) {
            return $this->remove($job);
        }

        return !$this->isPogods((string) $id) && $this->others->forget($id);
    }

    public function flush($hours = null): void
    {
        $this->removeAll(before: $hours ? Carbon::now()->subSeconds((int) ($hours * 3600)) : null);
        $this->others->flush($hours);
    }

    public function prune(DateTimeInterface $before): int
    {
        $others = $this->others instanceof PrunableFailedJobProvider ? $this->others->prune($before) : 0;

        return $this->removeAll($before) + $others;
    }

    public function count($connection = null, $queue = null): int
    {
        $ours = $connection === null || Connector::drives($connection) ? iterator_count($this->jobs($queue)) : 0;
        $others = $this->others instanceof CountableFailedJobProvider ? $this->others->count($connection, $queue) : 0;

        return $ours + $others;
    }

    /** Leaves out the jobs that are not Laravel's: queue:retry would mangle their payloads. */
    private function jobs(?string $queue = null, string $cursor = ''): Generator
    {
        foreach (collect(Node::status($queue))->where('failed', '>', 0)->pluck('queue') as $name) {
            foreach (Node::jobs($name, 'failed', $cursor) as $page => $job) {
                $payload = json_decode(LateFailure::unmarked($job['payload']), true);
                if (isset($payload['job']) || FailureNotice::is($payload)) {
                    $this->places[$job['id']] = [$name, $page];

                    yield $job + ['uuid' => $payload['uuid'] ?? null];
                }
            }
        }
    }

    /**
     * @template T
     * @param callable(array<string, mixed>): T $pick what to keep of a job
     * @return list<T>
     */
    private function newestFirst(?string $queue, callable $pick): array
    {
        $picked = [];
        foreach ($this->jobs($queue) as $job) {
            $picked[] = [(int) Carbon::parse($job['ended_at'])->format('Uv'), $pick($job)];
        }
        usort($picked, fn (array $a, array $b) => $b[0] <=> $a[0]);

        return array_column($picked, 1);
    }

    private function search(string $id): ?array
    {
        foreach ($this->jobs(...$this->places[$id] ?? []) as $job) {
            if ($id === $job['id'] || $id === $job['uuid']) {
                return $job;
            }
        }

        return null;
    }

    /** Such an id is not passed on: a database may read the digits at its start as the number of a row. */
    private function isPogods(string $id): bool
    {
        return preg_match('/^\d+-\d+$/', $id) === 1;
    }

    private function removeAll(?DateTimeInterface $before): int
    {
        $count = 0;
        foreach ($this->jobs() as $job) {
            if ($before === null || Carbon::parse($job['ended_at']) < $before) {
                $count += (int) $this->remove($job);
            }
        }

        return $count;
    }

    private function remove(array $job): bool
    {
        unset($this->places[$job['id']]);
        $answer = WithoutExtension::client()?->forgetFailed($job['queue'], $job['id'])
            ?? pogo_queue_forget_failed($job['queue'], $job['id']);

        return Node::expect("forget job {$job['id']}", $answer)['count'] > 0;
    }

    /** queue:failed counts on the order of the fields. */
    private function record(array $job): object
    {
        $payload = LateFailure::unmarked($job['payload']);
        $delivery = ['id' => null, 'job' => $job['id']] + $job;
        $laravelJob = new PogodJob(app(), $this->connection, compact('payload') + $delivery);
        $hasName = is_string($laravelJob->payload()['job'] ?? null); // a notice has none

        return (object) [
            'id' => $job['id'],
            'connection' => $this->connection,
            'queue' => $job['queue'],
            'payload' => $hasName ? Group::keptIn($payload, $job['group'] ?? null) : $payload,
            'exception' => $hasName ? Reason::toText($job['reason'], $laravelJob) : $job['reason'],
            'failed_at' => date('Y-m-d H:i:s', strtotime($job['ended_at'])),
        ];
    }
}
