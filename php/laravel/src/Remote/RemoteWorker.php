<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Illuminate\Contracts\Queue\Job;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\PogodQueue;
use Pogod\Laravel\Queue\WaitingWorker;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Remote\Alarm;
use Pogod\Remote\Loop;
use Pogod\Remote\OpenAttempts;
use Pogod\Remote\Pulse;

/**
 * The worker of queue:work in a PHP without pogo.so.
 *
 * @internal
 */
final class RemoteWorker extends WaitingWorker
{
    /** That of daemon(), from its first round on. */
    private ?Loop $loop = null;

    /** The --tries of daemon(). */
    private int $tries = 1;

    public function daemon(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->tries = (int) $options->maxTries;
        $this->loop = null;

        try {
            return parent::daemon($connectionName, self::queuesOf($connectionName, $queue), $options);
        } finally {
            if ($this->rounds) {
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
            $this->rounds?->endRound();
        }
    }

    public function sleep(mixed $seconds): void
    {
        Pulse::note(isBusy: false);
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
        $connection = $runs ? $this->manager->connection($connectionName) : null;
        if ($connection instanceof PogodQueue) {
            $this->enterLoop($connection, (string) $queue, $options);
        }

        return $runs;
    }

    protected function runJob(mixed $job, mixed $connectionName, WorkerOptions $options): void
    {
        if ($this->rounds === null) {
            parent::runJob($job, $connectionName, $options);

            return;
        }

        OpenAttempts::setBackoff($this->backoffOfOption($job, $options));
        Alarm::guardForeign(fn () => parent::runJob($job, $connectionName, $options));
        OpenAttempts::endHandler();
    }

    protected function doze(mixed $seconds): void
    {
        OpenAttempts::giveBackNext();
        parent::doze($seconds);
    }

    /** Laravel calls this for each error. It would take a node's "reset by peer" for the loss of its database. */
    protected function stopWorkerIfLostConnection(mixed $e): void
    {
        if ($this->rounds instanceof Polls && $this->rounds->isWrongSetting($e)) {
            // @mago-expect analysis:invalid-throw a wrong setting is an exception
            throw $e;
        }

        if ($this->rounds === null || !$e instanceof PogodException) {
            parent::stopWorkerIfLostConnection($e);
        }
    }

    /** No queue of pogod has a space in its name. */
    private static function queuesOf(?string $connection, mixed $queue): mixed
    {
        return QueueConfig::isPogod($connection) ? preg_replace('/\s*,\s*/', ',', trim((string) $queue)) : $queue;
    }

    /** @param string $queues the --queue */
    private function enterLoop(PogodQueue $connection, string $queues, WorkerOptions $options): void
    {
        $this->loop ??= new Loop(
            array_map($connection->getQueue(...), explode(',', $queues)),
            fn (): bool => $this->shouldQuit || $this->paused,
            Options::timeout((int) $options->timeout),
            hasOtherWork: isset(self::$popCallbacks[$this->name ?? '']),
            hasSpareTry: $this->hasSpareTry(...),
            endsWhenEmpty: !$this->waitsForJobs,
        );
        Node::gateway()->poller()->enter($this->loop);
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
}
