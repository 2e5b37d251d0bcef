<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateTimeInterface;
use Generator;
use Illuminate\Queue\Failed\CountableFailedJobProvider;
use Illuminate\Queue\Failed\FailedJobProviderInterface;
use Illuminate\Queue\Failed\PrunableFailedJobProvider;
use Illuminate\Support\Arr;
use Illuminate\Support\Carbon;
use Illuminate\Support\Str;
use Pogod\Laravel\Framework\Arguments;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Group;
use Pogod\Laravel\Payload\Reason;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Settings\QueueConfig;
use ReflectionMethod;
use Throwable;

/**
 * pogod's failed jobs, for queue:failed, retry, retry-batch, forget, flush and prune-failed.
 *
 * A job is listed by pogod's id, and also found by its UUID, which is what a batch knows. Jobs of other connections
 * stay with the provider that config/queue.php names, and are listed after pogod's.
 */
final class FailedJobs implements FailedJobProviderInterface, CountableFailedJobProvider, PrunableFailedJobProvider
{
    /** An index begins anew when it has seen this many jobs more than twice as many as its queue has. */
    private const MOST_GONE = 1000;

    /** @var array<string, FailedIndex> by queue */
    private array $indexes = [];

    /** @var array<string, array|null> what find() has found last, under the id that it was asked for */
    private array $found = [];

    public function __construct(
        private readonly string $connection,
        private readonly FailedJobProviderInterface $others,
    ) {
    }

    /** @internal */
    public function others(): FailedJobProviderInterface
    {
        return $this->others;
    }

    /**
     * Such an id is not passed on: a database may read the digits at its start as the number of a row.
     *
     * @internal
     */
    public static function isPogods(string $id): bool
    {
        return preg_match('/^\d+-\d+$/', $id) === 1;
    }

    /** pogod has its own jobs already. */
    public function log($connection, $queue, $payload, $exception)
    {
        return QueueConfig::isPogod($connection) ? null : $this->others->log($connection, $queue, $payload, $exception);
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

    /**
     * Is ids(), in two lists. The second has the children whose parents have gone on without them, or are gone.
     *
     * @internal
     *
     * @return array{list<mixed>, list<string>}
     */
    public function idsApartFromHandled(?string $queue): array
    {
        $pick = static fn (array $job): array => ['id' => $job['id'], 'handled' => isset($job['handled'])];
        [$handled, $rest] = collect($this->newestFirst($queue, $pick))->partition('handled');

        return [[...$rest->pluck('id'), ...$this->others->ids($queue)], [...$handled->pluck('id')]];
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

        return self::isPogods((string) $id) ? null : $this->others->find($id);
    }

    /**
     * Whether pogod has that job. Unlike find(), it does not change what forget() removes.
     *
     * @internal
     */
    public function has(string $id): bool
    {
        return $this->search($id) !== null;
    }

    /**
     * Has the node retry the job that find() has just returned. False: nothing was done, and a copy is to be pushed.
     *
     * @internal
     */
    public function retryInPlace(object $record): bool
    {
        // A node that does not list `stopped` keeps no trails. A listener of JobRetryRequested may change the record.
        $job = current($this->found);
        if (!isset($job['stopped']) || (array) $record !== (array) $this->record($job)) {
            return false;
        }

        $answer = Node::gateway()->retryFailed($job['queue'], $job['id']);
        if ($answer->says('key_taken')) {
            return false; // a copy has no unique key
        }

        // If it is gone, somebody else has retried or deleted it meanwhile.
        return $answer->says('gone') || $answer->expect("retry job {$job['id']}", PogodException::class)['ok'];
    }

    public function forget($id): bool
    {
        // queue:retry finds, pushes and forgets. By then the new job may have failed with the same UUID, and must stay.
        $job = array_key_exists($id, $this->found) ? $this->found[$id] : $this->search((string) $id);
        $this->found = [];
        if ($job) {
            return $this->remove($job);
        }

        return !self::isPogods((string) $id) && $this->others->forget($id);
    }

    public function flush($hours = null, ?string $queue = null): void
    {
        Arguments::refuse('flush', array_slice(func_get_args(), 2));

        $before = $hours ? Carbon::now()->subSeconds((int) ($hours * 3600)) : null;
        $this->removeAll($before, $queue);

        if ($queue === null || (new ReflectionMethod($this->others, 'flush'))->getNumberOfParameters() > 1) {
            $this->others->flush($hours, ...array_slice(func_get_args(), 1));
        } else {
            $this->forgetOthers($queue, $before);
        }
    }

    public function prune(DateTimeInterface $before): int
    {
        Arguments::refuse('prune', array_slice(func_get_args(), 1));

        $others = $this->others instanceof PrunableFailedJobProvider ? $this->others->prune($before) : 0;

        return $this->removeAll($before) + $others;
    }

    public function count($connection = null, $queue = null): int
    {
        $ours = $connection === null || QueueConfig::isPogod($connection) ? iterator_count($this->jobs($queue)) : 0;
        $others = $this->others instanceof CountableFailedJobProvider ? $this->others->count($connection, $queue) : 0;

        return $ours + $others;
    }

    private function jobs(?string $queue = null): Generator
    {
        foreach (collect(Node::status($queue))->where('failed', '>', 0)->pluck('queue') as $name) {
            foreach (Node::jobs($name, 'failed') as $job) {
                if ($this->isLaravels($job)) {
                    yield $job;
                }
            }
        }
    }

    /** Other jobs are left out: queue:retry would mangle their payloads. */
    private function isLaravels(array $job): bool
    {
        $payload = json_decode(LateFailure::unmarked($job['payload']), true);

        return isset($payload['job']) || FailureNotice::is($payload);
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
        $this->renewIndexes();

        // The queue in which it was seen comes first, which spares a look at each of the others.
        $knowing = array_filter($this->indexes, fn (FailedIndex $index): bool => $index->hasSeen($id));
        foreach ($knowing + $this->indexes as $index) {
            $job = $index->find($id);
            if ($job && $this->isLaravels($job)) {
                return $job;
            }
        }

        return null;
    }

    /** Keeps an index for each queue that has failed jobs. */
    private function renewIndexes(): void
    {
        $before = $this->indexes;
        $this->indexes = [];

        foreach (collect(Node::status())->where('failed', '>', 0) as ['queue' => $queue, 'failed' => $failed]) {
            $isFit = isset($before[$queue]) && $before[$queue]->size() <= 2 * $failed + self::MOST_GONE;
            $this->indexes[$queue] = $isFit ? $before[$queue] : new FailedIndex($queue);
        }
    }

    /** For a provider whose flush() takes no queue, and would delete the jobs of all. */
    private function forgetOthers(string $queue, ?DateTimeInterface $before): void
    {
        foreach ($this->others->ids($queue) as $id) {
            $job = $this->others->find($id);
            if ($job?->queue === $queue && ($before === null || Carbon::parse($job->failed_at) <= $before)) {
                $this->others->forget($id);
            }
        }
    }

    private function removeAll(?DateTimeInterface $before, ?string $queue = null): int
    {
        $count = 0;
        $children = [];
        foreach ($queue === '' ? [] : $this->jobs($queue) as $job) {
            if ($before !== null && Carbon::parse($job['ended_at']) >= $before) {
                continue;
            }
            if ($before !== null && isset($job['parent'])) {
                $children["{$job['parent']['queue']} {$job['parent']['id']}"][] = Arr::only($job, ['queue', 'id']);
            } else {
                $count += (int) $this->remove($job);
            }
        }

        return $count + $this->removeUnneeded($children);
    }

    /**
     * An age takes no child before its parent, whose retry needs its steps. That parent may be among the children.
     *
     * @param array<string, list<array<string, mixed>>> $children by the queue and the id of their parent
     */
    private function removeUnneeded(array $children): int
    {
        $needed = array_filter($children, $this->mayNeedChildren(...), ARRAY_FILTER_USE_KEY);
        $others = array_merge(...array_values(array_diff_key($children, $needed)));

        return $others === [] ? 0 : count(array_filter($others, $this->remove(...))) + $this->removeUnneeded($needed);
    }

    private function mayNeedChildren(string $parent): bool
    {
        $answer = Node::gateway()->job(Str::beforeLast($parent, ' '), Str::afterLast($parent, ' '));
        $state = static fn (): string => $answer->expect("read job $parent", PogodException::class)['state'];

        return !$answer->lacksJob() && rescue($state) !== 'completed';
    }

    private function remove(array $job): bool
    {
        $answer = Node::gateway()->forgetFailed($job['queue'], $job['id']);

        return $answer->expect("forget job {$job['id']}", PogodException::class)['count'] > 0;
    }

    /** queue:failed counts on the order of the fields. */
    private function record(array $job): object
    {
        $payload = LateFailure::unmarked($job['payload']);
        $laravelJob = new PogodJob(app(), $this->connection, ['id' => null, 'job' => $job['id']] + $job);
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
