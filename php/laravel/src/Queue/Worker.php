<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Foundation\Application;
use Illuminate\Queue\Events\JobExceptionOccurred;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Worker as LaravelWorker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Laravel\Console;
use Throwable;

/**
 * The script of a [[worker]]. Jobs go through Laravel's own worker, with its events, tries and back-off. Only the
 * loop is another: pogod brings the jobs, keeps the time, and starts and ends the process.
 */
final class Worker extends LaravelWorker
{
    /** Seconds after which a job that may not run now is looked at again. */
    private const POSTPONE_FOR = 3;

    private readonly string $connection;
    private readonly WorkerOptions $options;
    private readonly CleanSlate $slate;

    /** Boots the application, and does jobs until pogod tells the script to end. */
    public static function run(string $basePath): void
    {
        $app = Console::boot($basePath);

        (new self($app, $app['queue.worker']))->work();
    }

    private function __construct(private readonly Application $app, LaravelWorker $stock)
    {
        parent::__construct($stock->manager, $stock->events, $stock->exceptions, $stock->isDownForMaintenance);
        $this->setCache($app['cache.store']);

        $this->connection = Connector::drives(config('queue.default')) ? config('queue.default') : 'pogod';
        $this->slate = new CleanSlate($app, $stock->resetScope);
        $this->options = new WorkerOptions(
            backoff: env('QUEUE_BACKOFF', 0),
            memory: (int) env('QUEUE_MEMORY', 128),
            maxTries: (int) env('QUEUE_TRIES', 1),
            force: (bool) env('QUEUE_FORCE', false),
        );
    }

    private function work(): void
    {
        $this->recordErrors();
        if (method_exists($this, 'raiseWorkerStartingEvent')) {
            $this->raiseWorkerStartingEvent($this->connection, '', $this->options);
        }

        while (frankenphp_handle_request($this->handle(...)) && !$this->needsFreshStart()) {
        }

        $this->stop(self::EXIT_SUCCESS, $this->options);
        $this->app->terminate();
    }

    private function handle(string $message): void
    {
        $job = $this->manager->connection($this->connection)->jobOf(json_decode($message, true));
        if ($job === null || !$this->admit($job)) {
            return;
        }

        $this->raiseAfterJobPopEvent($this->connection, $job);
        $this->runJob($job, $this->connection, $this->options);
        $this->slate->restoreAfter($job);
    }

    /**
     * queue:work asks before it takes a job. Here the job is taken already, so one that may not run is put back.
     * While its queue refuses that, it is held: a release would use up a try.
     */
    private function admit(PogodJob $job): bool
    {
        while (!rescue(fn () => $this->mayRun($job->getQueue()), false)) {
            $postponed = $job->postpone(self::POSTPONE_FOR);
            $this->sleep(0.25); // or the whole queue would go round at full speed

            if ($postponed || !$job->touch(0)) {
                return false;
            }
        }

        return true;
    }

    /** Not in maintenance mode, not against a listener of Queue::looping(), and not during Queue::pauseFor(). */
    private function mayRun(string $queue): bool
    {
        $paused = (self::$pausable ?? false) && $this->manager->isPaused($this->connection, $queue);

        return !$paused && $this->daemonShouldRun($this->options, $this->connection, $queue);
    }

    private function needsFreshStart(): bool
    {
        return $this->shouldQuit || ($this->lostConnection ?? false) || $this->memoryExceeded($this->options->memory);
    }

    private function recordErrors(): void
    {
        // pogod keeps what an attempt prints, so `pogod queue show` tells why it was released.
        $this->events->listen(function (JobExceptionOccurred $event) {
            echo Reason::headline($event->exception), "\n";
        });

        $this->events->listen(function (JobFailed $event) {
            [$job, $failer] = [$event->job, $this->app['queue.failer']];
            $failer->log($event->connectionName, $job->getQueue(), $job->getRawBody(), $event->exception);
        });
    }

    /** What failed(), the batch and the locks write must not be rolled back with a transaction of the job. */
    protected function handleJobException($connectionName, $job, WorkerOptions $options, Throwable $e): void
    {
        rescue(fn () => $this->slate->rollBackTransactions($job));

        parent::handleJobException($connectionName, $job, $options, $e);
    }

    /** A time-out ends the script. So $failOnTimeout and $maxExceptions take effect at the next delivery. */
    protected function markJobAsFailedIfAlreadyExceedsMaxAttempts($connectionName, $job, $maxTries): void
    {
        $previous = $job->shouldFailOnTimeout() || $job->maxExceptions() ? $job->previousAttempt() : null;
        if ($previous && $previous['outcome'] === 'timed_out') {
            $e = Reason::toException($previous['reason'], $job);
            $this->markJobAsFailedIfWillExceedMaxExceptions($connectionName, $job, $e);
            $this->markJobAsFailedIfItShouldFailOnTimeout($connectionName, $job, $e);
            throw_if($job->hasFailed(), $e);
        }

        parent::markJobAsFailedIfAlreadyExceedsMaxAttempts($connectionName, $job, $maxTries);
    }

    /** Says what ended the last attempt, where Laravel could only say "attempted too many times". */
    protected function maxAttemptsExceededException($job)
    {
        $previous = $job->previousAttempt();

        return $previous && $previous['outcome'] !== 'released'
            ? Reason::toException($previous['reason'] ?: $previous['outcome'], $job)
            : parent::maxAttemptsExceededException($job);
    }
}
