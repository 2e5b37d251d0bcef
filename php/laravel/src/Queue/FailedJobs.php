<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use DateTimeInterface;
use Illuminate\Queue\Failed\CountableFailedJobProvider;
use Illuminate\Queue\Failed\FailedJobProviderInterface;
use Illuminate\Queue\Failed\PrunableFailedJobProvider;
use Illuminate\Support\Carbon;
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
    /** @var array<string, string> by id, the queues of the last list. They spare the node a look at each other queue. */
    private array $queues = [];

    private ?ReadAhead $toRetry = null;

    /** @var array<string, array|null> what find() has found last, under the id that it was asked for */
    private array $found = [];

    /** @var array<string, mixed> the fields of the record that it has returned for that */
    private array $returned = [];

    /** The job that the node has retried last, which leaves nothing to forget. */
    private ?string $retried = null;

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
        return [...$this->newestFirst($queue)[0], ...$this->others->ids($queue)];
    }

    /**
     * Is ids() for queue:retry, in two lists. The second has the children whose parents have gone on without them, or
     * are gone. find() then reads ahead in the first.
     *
     * @internal
     *
     * @return array{list<mixed>, list<string>}
     */
    public function idsApartFromHandled(?string $queue): array
    {
        [$ids, $handled] = $this->newestFirst($queue);
        $ids = array_values(array_diff($ids, $handled));
        $this->toRetry = new ReadAhead($ids, $this->queues);

        return [[...$ids, ...$this->others->ids($queue)], $handled];
    }

    /** @internal */
    public function stopReadingAhead(): void
    {
        $this->toRetry = null;
    }

    public function all(): array
    {
        $records = array_fill_keys($this->newestFirst(null)[0], null);
        foreach (array_unique($this->queues) as $queue) {
            foreach (Node::jobs($queue, 'failed') as $job) {
                if (array_key_exists($job['id'], $records)) {
                    $records[$job['id']] = $this->record($job);
                }
            }
        }

        return [...array_values(array_filter($records)), ...$this->others->all()];
    }

    public function find($id): ?object
    {
        $job = $this->toRetry?->isNext((string) $id) ? $this->toRetry->take() : $this->search((string) $id);
        $this->found = [$id => $job];
        if ($job) {
            $record = $this->record($job);
            $this->returned = (array) $record;

            return $record;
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
     * Where pogod has the job that find() has just returned. A listener may have changed the record.
     *
     * @internal
     */
    public function queueOfFound(): ?string
    {
        return (current($this->found) ?: null)['queue'] ?? null;
    }

    /**
     * Has the node retry the job that find() has just returned. False: nothing was done, and a copy is to be pushed.
     *
     * @internal
     */
    public function retryInPlace(object $record): bool
    {
        // A listener of JobRetryRequested may change the record.
        $job = current($this->found);
        if (!$job || (array) $record !== $this->returned) {
            return false;
        }

        $answer = Node::gateway()->retryFailed($job['queue'], $job['id']);
        if ($answer->says('key_taken')) {
            return false; // a copy has no unique key
        }

        // If it is gone, somebody else has retried or deleted it meanwhile.
        if (!$answer->says('gone')) {
            $answer->expect("retry job {$job['id']}", PogodException::class);
        }
        $this->retried = $job['id'];

        return true;
    }

    public function forget($id): bool
    {
        // queue:retry finds, pushes and forgets. By then the new job may have failed with the same UUID, and must stay.
        $job = array_key_exists($id, $this->found) ? $this->found[$id] : $this->search((string) $id);
        $this->found = [];
        if ($job) {
            return $job['id'] !== $this->retried && $this->remove($job);
        }

        return !self::isPogods((string) $id) && $this->others->forget($id);
    }

    public function flush($hours = null, ?string $queue = null): void
    {
        Arguments::refuse('flush', array_slice(func_get_args(), 2));

        $before = $hours ? Carbon::now()->subSeconds((int) ($hours * 3600)) : null;
        if ($queue !== '') {
            FailedIndex::delete($queue, $before);
        }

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

        return FailedIndex::delete(null, $before) + $others;
    }

    public function count($connection = null, $queue = null): int
    {
        $ours = $connection === null || QueueConfig::isPogod($connection) ? FailedIndex::count($queue) : 0;
        $others = $this->others instanceof CountableFailedJobProvider ? $this->others->count($connection, $queue) : 0;

        return $ours + $others;
    }

    /** @return array{list<string>, list<string>} the ids of all jobs, and of the handled children among them */
    private function newestFirst(?string $queue): array
    {
        [$ids, $handled, $this->queues] = [[], [], []];
        foreach (FailedIndex::entries($queue) as $job) {
            $ids[$job['order']] = $job['id'];
            $this->queues[$job['id']] = $job['queue'];
            if (isset($job['handled'])) {
                $handled[$job['order']] = $job['id'];
            }
        }
        krsort($ids);
        krsort($handled);

        return [array_values($ids), array_values($handled)];
    }

    private function search(string $id): ?array
    {
        return FailedIndex::find($id, $this->queues[$id] ?? null);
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
