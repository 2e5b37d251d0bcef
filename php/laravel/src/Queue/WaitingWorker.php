<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Worker as LaravelWorker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\Payload\Options;

/**
 * The worker of queue:work. On other connections than pogod's, it is Laravel's own.
 *
 * It waits at the node in place of its sleep, and takes the job only in its next round. So no job begins in maintenance
 * mode, or with old code after queue:restart, however long it has waited.
 *
 * @internal
 */
class WaitingWorker extends LaravelWorker
{
    /** Null on another connection. */
    protected ?Rounds $rounds = null;

    /** False if the worker ends after a round without a job. */
    protected bool $waitsForJobs = false;

    /** A worker of the application or of another package stays. */
    public static function replace(object $stock): object
    {
        if ($stock::class !== LaravelWorker::class) {
            return $stock;
        }

        $worker = new static($stock->manager, $stock->events, $stock->exceptions, $stock->isDownForMaintenance);
        foreach (get_object_vars($stock) as $name => $value) {
            // @mago-expect analysis:invalid-member-selector these are the names of properties
            $worker->$name = $value;
        }

        return $worker;
    }

    public function daemon(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->waitsForJobs = !$options->stopWhenEmpty;

        try {
            return parent::daemon($connectionName, $queue, $options);
        } finally {
            $this->rounds?->endRound();
        }
    }

    public function sleep(mixed $seconds): void
    {
        $empty = $this->rounds?->endRound() ?? []; // Laravel also sleeps in a pause, and for --rest
        if ($empty === [] || !$this->waitsForJobs || !$this->awaitJob($empty, (float) $seconds)) {
            $this->doze($seconds);
        }
    }

    protected function daemonShouldRun(WorkerOptions $options, mixed $connectionName, mixed $queue): bool
    {
        $runs = parent::daemonShouldRun($options, $connectionName, $queue);
        if ($runs) {
            $this->beginRound($connectionName, (int) $options->timeout);
        }

        return $runs;
    }

    protected function runJob(mixed $job, mixed $connectionName, WorkerOptions $options): void
    {
        $this->rounds?->endRound();
        parent::runJob($job, $connectionName, $options);
    }

    /** Is a sleep that no job ends. */
    protected function doze(mixed $seconds): void
    {
        parent::sleep($seconds);
    }

    /**
     * The round ends with a job or a sleep. An override of getNextJob() would be a second call to a tracer.
     *
     * @param int $seconds the --timeout, where 0 is no limit
     */
    protected function beginRound(?string $connectionName, int $seconds): void
    {
        $connection = $this->manager->connection($connectionName);
        $this->rounds = $connection instanceof PogodQueue ? $connection->polls() : null;
        $this->rounds?->beginRound(Options::timeout($seconds));
    }

    /**
     * False: the worker is still to sleep.
     *
     * @param non-empty-list<string> $queues
     */
    private function awaitJob(array $queues, float $sleep): bool
    {
        if ($this->supportsAsyncSignals()) {
            $this->resetTimeoutHandler(); // Laravel's alarm also runs without a job, and a wait may outlast it
        }

        return $this->shouldQuit || rescue(fn (): bool => (bool) $this->rounds?->await($queues, $sleep), false);
    }
}
