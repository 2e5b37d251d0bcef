<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Closure;
use Illuminate\Queue\Worker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Queue\PogodQueue;
use Pogod\Laravel\WithoutExtension;
use Pogod\Remote\Deliveries;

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

    /** The seconds for a job without $timeout. */
    private int $timeout = 0;

    /** False if the worker ends after a round without a job. */
    private bool $waitsForJobs = false;

    /** Whether the loop is about to stop or pause. Null with --once. */
    private ?Closure $stops = null;

    /** True from a round without a job until its sleep. Laravel also sleeps in a pause, and for --rest. */
    private bool $isIdle = false;

    /** A worker of the application or of another package stays. */
    public static function replace(object $stock): object
    {
        if ($stock::class !== Worker::class) {
            return $stock;
        }

        $worker = new self($stock->manager, $stock->events, $stock->exceptions, $stock->isDownForMaintenance);
        foreach (get_object_vars($stock) as $name => $value) {
            $worker->$name = $value;
        }

        return $worker;
    }

    public function daemon(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->timeout = (int) $options->timeout;
        $this->waitsForJobs = !$options->stopWhenEmpty;
        $this->stops = fn (): bool => $this->shouldQuit || $this->paused;

        return parent::daemon($connectionName, $queue, $options);
    }

    public function runNextJob(mixed $connectionName, mixed $queue, WorkerOptions $options): mixed
    {
        $this->timeout = WorkCommands::timeoutOfListener() ?? (int) $options->timeout;
        $this->waitsForJobs = false;
        $this->stops = null;

        return parent::runNextJob($connectionName, $queue, $options);
    }

    public function sleep(mixed $seconds): void
    {
        $wasIdle = $this->isIdle;
        $this->isIdle = false;
        if ($wasIdle && $this->waitsForJobs && $this->awaitOffer((float) $seconds)) {
            return;
        }

        if ($this->polls) {
            WithoutExtension::node()->poller()->decline();
        }
        parent::sleep($seconds);
    }

    protected function getNextJob(mixed $connection, mixed $queue): mixed
    {
        $this->polls = $connection instanceof PogodQueue ? $connection->polls() : null;
        if ($this->polls === null) {
            return parent::getNextJob($connection, $queue);
        }

        $queue = preg_replace('/\s*,\s*/', ',', trim((string) $queue)); // no queue has a space in its name
        $job = $this->polls->round($this->timeout, $this->stops, fn () => parent::getNextJob($connection, $queue));
        $this->isIdle = $job === null;

        return $job;
    }

    protected function runJob(mixed $job, mixed $connectionName, WorkerOptions $options): void
    {
        parent::runJob($job, $connectionName, $options);

        if ($this->polls) {
            Deliveries::endHandler();
        }
    }

    /** Laravel calls this for each error. It would take a node's "reset by peer" for the loss of its database. */
    protected function stopWorkerIfLostConnection(mixed $e): void
    {
        if ($this->polls?->isWrongSetting($e)) {
            throw $e;
        }

        if ($this->polls === null || !$e instanceof PogodException) {
            parent::stopWorkerIfLostConnection($e);
        }
    }

    /** False: the worker is still to sleep. */
    private function awaitOffer(float $sleep): bool
    {
        if ($this->supportsAsyncSignals()) {
            $this->resetTimeoutHandler(); // Laravel's alarm also runs without a job, and a poll may outlast it
        }

        return rescue(fn (): bool => $this->polls->await($sleep), false);
    }
}
