<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Illuminate\Contracts\Queue\Job;
use Illuminate\Queue\Worker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\PogodQueue;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Remote\Alarm;
use Pogod\Remote\Loop;
use Pogod\Remote\OpenAttempts;
use Pogod\Remote\Pulse;

/**
 * The worker of queue:work in a PHP without pogo.so. On other connections than pogod's, it is Laravel's own.
 *
 * It polls in place of its sleep, and accepts the offer only in its next round. So no job begins in maintenance mode,
 * or with old code after queue:restart, however long the poll has waited.
 *
 * @internal
 */
final class RemoteWorker extends Worker
{
    /** Null on another connection. */
    private ?Polls $polls = null;

    /** That of daemon(), from its first round on. */
    private ?Loop $loop = null;

    /** The --tries of daemon(). */
    private int $tries = 1;

    /** False if the worker ends after a round without a job. */
    private bool $waitsForJobs = false;

    /** A worker of the application or of another package stays. */
    public static function replace(object $stock): object
    {
        if ($stock::class !== Worker::class) {
            return $stock;
        }

        $worker = new self($stock->manager, $stock->events, $stock->exceptions, $stock->isDownForMaintenance);
        foreach (get_object_vars($stock) as $name => $value) {
            // @mago-expect analysis:invalid-member-selector these are the names of properties
            $worker->$name = $value;
        }

        return $worker;
    }

    public function daemon(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->waitsForJobs = !$options->stopWhenEmpty;
        $this->tries = (int) $options->maxTries;
        $this->loop = null;

        try {
            return parent::daemon($connectionName, self::queuesOf($connectionName, $queue), $options);
        } finally {
            if ($this->polls) {
                $this->polls->endRound();
                Node::gateway()->poller()->leave();
            }
        }
    }

    public function runNextJob(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->waitsForJobs = false;
        $this->beginRound($connectionName, WorkCommands::timeoutOfListener() ?? (int) $options->timeout);

        try {
            // @mago-expect analysis:invalid-return-statement it passes on what any version of Laravel returns
            return parent::runNextJob($connectionName, self::queuesOf($connectionName, $queue), $options);
        } finally {
            $this->polls?->endRound();
        }
    }

    public function sleep(mixed $seconds): void
    {
        Pulse::note(isBusy: false);
        $isIdle = $this->polls?->endRound(); // Laravel also sleeps in a pause, and for --rest
        if ($isIdle && $this->waitsForJobs && $this->awaitOffer((float) $seconds)) {
            return;
        }

        OpenAttempts::giveBackNext();
        parent::sleep($seconds);
    }

    /**
     * The listeners of WorkerStopping may take long.
     *
     * @mago-expect analysis:incompatible-parameter-count every parameter is optional
     */
    public function stop(mixed $status = 0, mixed $options = null, mixed ...$more): mixed
    {
        OpenAttempts::giveBackNext();

        return parent::stop($status, $options, ...$more);
    }

    protected function daemonShouldRun(WorkerOptions $options, mixed $connectionName, mixed $queue): bool
    {
        $runs = parent::daemonShouldRun($options, $connectionName, $queue);
        if ($runs) {
            $this->beginRound($connectionName, (int) $options->timeout, (string) $queue);
        }

        return $runs;
    }

    protected function runJob(mixed $job, mixed $connectionName, WorkerOptions $options): void
    {
        if ($this->polls === null) {
            parent::runJob($job, $connectionName, $options);

            return;
        }

        $this->polls->endRound();
        OpenAttempts::setBackoff($this->backoffOfOption($job, $options));
        Alarm::guardForeign(fn (): mixed => parent::runJob($job, $connectionName, $options));
        OpenAttempts::endHandler();
    }

    /** Laravel calls this for each error. It would take a node's "reset by peer" for the loss of its database. */
    protected function stopWorkerIfLostConnection(mixed $e): void
    {
        if ($this->polls?->isWrongSetting($e)) {
            // @mago-expect analysis:invalid-throw a wrong setting is an exception
            throw $e;
        }

        if ($this->polls === null || !$e instanceof PogodException) {
            parent::stopWorkerIfLostConnection($e);
        }
    }

    /** No queue of pogod has a space in its name. */
    private static function queuesOf(?string $connection, mixed $queue): mixed
    {
        return QueueConfig::isPogod($connection) ? preg_replace('/\s*,\s*/', ',', trim((string) $queue)) : $queue;
    }

    /**
     * The round ends with a job or a sleep. An override of getNextJob() would be a second call to a tracer.
     *
     * @param int         $seconds the --timeout, where 0 is no limit
     * @param string|null $queues  the --queue; null if the worker does only one job
     */
    private function beginRound(?string $connectionName, int $seconds, ?string $queues = null): void
    {
        $connection = $this->manager->connection($connectionName);
        $this->polls = $connection instanceof PogodQueue ? $connection->polls() : null;
        if ($this->polls === null) {
            return;
        }

        $timeout = Options::timeout($seconds);
        $this->polls->beginRound($timeout);

        if ($queues !== null) {
            $this->loop ??= new Loop(
                // @mago-expect analysis:non-existent-method the connection is a PogodQueue
                array_map($connection->getQueue(...), explode(',', $queues)),
                fn (): bool => $this->shouldQuit || $this->paused,
                $timeout,
                hasOtherWork: isset(self::$popCallbacks[$this->name ?? '']),
                hasSpareTry: $this->hasSpareTry(...),
                endsWhenEmpty: !$this->waitsForJobs,
            );
            Node::gateway()->poller()->enter($this->loop);
        }
    }

    /**
     * The time of a job with retryUntil() may be over when it comes again.
     *
     * @param array<string, mixed> $delivery see Loop
     */
    private function hasSpareTry(array $delivery): bool
    {
        $payload = RawPayload::outline($delivery['payload']);
        $tries = (int) ($payload['maxTries'] ?? $this->tries);
        $attempts = $delivery['attempts'] + (int) ($payload['attempts'] ?? 0);

        return empty($payload['retryUntil']) && ($tries === 0 || $attempts < $tries);
    }

    /** The node knows a job's own back-off, but not --backoff. After its last try, a job only comes back to fail. */
    private function backoffOfOption(Job $job, WorkerOptions $options): int
    {
        $payload = $job->payload();
        $tries = empty($payload['retryUntil']) ? (int) ($job->maxTries() ?? $options->maxTries) : 0;
        $isLastTry = $tries > 0 && $job->attempts() >= $tries;

        return $isLastTry || isset($payload['backoff']) ? 0 : Options::seconds($this->calculateBackoff($job, $options));
    }

    /** False: the worker is still to sleep. */
    private function awaitOffer(float $sleep): bool
    {
        if ($this->supportsAsyncSignals()) {
            $this->resetTimeoutHandler(); // Laravel's alarm also runs without a job, and a poll may outlast it
        }

        // @mago-expect analysis:possible-method-access-on-null only a worker with polls waits for an offer
        return rescue(fn (): bool => $this->polls->await($sleep), false);
    }
}
