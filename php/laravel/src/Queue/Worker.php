<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Foundation\Application;
use Illuminate\Queue\Events\JobExceptionOccurred;
use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Worker as LaravelWorker;
use Illuminate\Queue\WorkerOptions;
use Pogod\Answers\Wording;
use Pogod\Attempts\Trace;
use Pogod\Laravel\Cache\OverlapLocks;
use Pogod\Laravel\Console;
use Pogod\Laravel\Current\HostedWorker;
use Pogod\Laravel\Dispatch\Router;
use Pogod\Laravel\Framework\CacheKeys;
use Pogod\Laravel\Framework\SignalHandlers;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\ExceptionText;
use Pogod\Laravel\Payload\Reason;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Laravel\Schedule\Background;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Settings\Settings;
use Pogod\Native\HostedSource;
use Pogod\Native\Script;
use RuntimeException;
use Throwable;

/**
 * The script of a [[worker]]. It runs the loop of queue:work itself, with its events, tries and back-off. pogod brings
 * the jobs, ends the sleep when one comes, keeps the time, and starts and ends the process.
 *
 * In maintenance mode, and while a listener of Looping returns false or throws, jobs stay in their queue. SIGUSR2 is
 * ignored. Laravel's events name 60 seconds for a job without $timeout, but the queue's visibility_timeout counts.
 *
 * Tracers hook getNextJob() and process(), and would see an override as a second call. So this class has neither.
 */
final class Worker extends LaravelWorker implements HostedWorker
{
    private readonly string $connection;

    /** The worker's queues, as --queue names them. */
    private readonly string $queue;

    private readonly WorkerOptions $options;
    private readonly CleanSlate $slate;
    private readonly Offers $offers;
    private readonly PrivateOutput $output;
    private readonly RestartSignal $restart;
    private string $lastRestart;

    /** Laravel's handler of a time-out runs. */
    private bool $timesOut = false;

    /** Boots the application, and does jobs until pogod tells the script to end. */
    public static function run(string $basePath): void
    {
        $obstacle = Script::obstacle('php artisan queue:work');
        if ($obstacle !== null) {
            throw new RuntimeException($obstacle);
        }

        SignalHandlers::prepare();
        Console::actAs('queue:work');
        $app = Console::boot($basePath);
        Node::gateway(); // it refuses a POGOD_URL of another cluster

        (new self($app, $app['queue.worker']))->work();
    }

    private function __construct(private readonly Application $app, LaravelWorker $stock)
    {
        parent::__construct(
            $stock->manager,
            $stock->events,
            $stock->exceptions,
            $stock->isDownForMaintenance,
            $stock->resetScope,
        );
        // Jobs and packages reach the worker through the container, which has Laravel's.
        foreach (['shouldQuit', 'paused', 'currentJob'] as $name) {
            if (property_exists($stock, $name)) {
                $this->$name = &$stock->$name;
            }
        }

        $this->connection = QueueConfig::isPogod(config('queue.default')) ? config('queue.default') : Replaced::pogod();
        $connection = $this->manager->connection($this->connection);
        if (!$connection instanceof PogodQueue) {
            throw new RuntimeException("pogod's worker needs the driver pogod for the connection [$this->connection].");
        }
        $this->queue = $_SERVER['POGO_QUEUES'] ?? $connection->getQueue(null);
        $this->options = Settings::workerOptions();
        $this->setName($this->options->name)->setCache($app['cache.store']);

        $this->slate = new CleanSlate($app, null);
        $this->output = new PrivateOutput();
        $this->offers = new Offers(new HostedSource(), $connection, explode(',', $this->queue));
        $this->restart = new RestartSignal(fn () => parent::getTimestampOfLastQueueRestart());
    }

    private function work(): void
    {
        $command = new CommandEvents($this->app, $this->connection, $this->queue);
        $command->starting();
        $this->recordErrors();
        $status = self::EXIT_SUCCESS;
        Script::onSignal(fn (string $signal) => $signal === 'timeout' ? $this->timeOut() : $this->hearOfStop());
        register_shutdown_function($this->freeLocksOfInterruptedJob(...));

        if (Script::sleep(0)) {
            rescue(Background::sweep(...), report: false); // a task may have ended while the node was away
            rescue($this->offers->followForwards(...));
            $this->lastRestart = $this->restart->check();
            if (!$this->restart->outdated) {
                $status = $this->daemon($this->connection, $this->queue, $this->options);
            }
        }
        $command->finished((int) $status);
        $this->app->terminate();

        $this->restart->awaitNewCode();
    }

    /** A listener of Looping that throws pauses the worker, which would otherwise be started again without end. */
    protected function daemonShouldRun(WorkerOptions $options, $connectionName, $queue): bool
    {
        $this->offers->beginRound();

        $runs = rescue(fn () => parent::daemonShouldRun($options, $connectionName, $queue), false);
        $this->popFrom($runs ? $this->offers : null);

        return $runs;
    }

    protected function runJob($job, $connectionName, WorkerOptions $options): void
    {
        $this->popFrom(null);
        $run = fn () => parent::runJob($job, $connectionName, $options);
        EncryptedResults::areNeededBy($job) ? $this->output->during($run) : $run();
        $this->offers->running = null;

        $this->slate->restoreAfter($job);
    }

    public function sleep($seconds): void
    {
        $this->popFrom(null);
        $this->offers->sleep((float) $seconds);

        if ($this->offers->ended && !$this->shouldQuit && !$this->queueShouldRestart($this->lastRestart)) {
            $this->quit();
        }
    }

    /** Tracers send the spans of a timed-out job in a hook on this. It kills nothing: pogod ends the script next. */
    public function kill(mixed $status = 0, mixed ...$details): void
    {
        $this->stop($status, ...$details);
    }

    protected function getTimestampOfLastQueueRestart(): string
    {
        return $this->lastRestart;
    }

    protected function queueShouldRestart($lastRestart): bool
    {
        return $this->restart->check() !== $lastRestart || $this->restart->outdated;
    }

    /** The signals of a PHP host are pogod's, and come by pogo_worker_on_signal(). */
    protected function supportsAsyncSignals(): bool
    {
        return false;
    }

    /** Only the loop gets the node's offers. A job that calls pop() reserves another job. */
    private function popFrom(?Offers $offers): void
    {
        $this->manager->connection($this->connection)->popFrom($offers);
    }

    private function hearOfStop(): void
    {
        if (!$this->offers->ended) { // otherwise the loop has heard first
            $this->quit();
        }
    }

    private function quit(): void
    {
        $this->shouldQuit = true;
        $this->signal(SignalHandlers::TERM, $this->listenForSignals(...));
    }

    /** True: the job has ended already, and the script goes on. */
    private function timeOut(): bool
    {
        $job = $this->offers->running;
        if (!$job || $job->isSettling()) {
            return true;
        }

        $this->output->pass('timed out' . Trace::interrupted() . "\n"); // the node takes its own line from this
        rescue(fn () => $this->slate->rollBackTransactions($job));
        Router::close();

        $this->timesOut = true;
        SignalHandlers::insistOnKill();
        rescue(
            fn () => $this->signal(SignalHandlers::ALARM, $this->registerTimeoutHandler(...), $job),
            fn () => $this->kill(self::EXIT_ERROR, $this->options), // as after a failed() that throws
        );

        return false;
    }

    /** Does what queue:work does at a signal. */
    private function signal(int $signal, Closure $register, ?PogodJob $job = null): void
    {
        $given = ['connectionName' => $this->connection, 'queue' => $this->queue, 'options' => $this->options];
        $handler = SignalHandlers::of($signal, $register, $given + ['job' => $job]);

        $handler($signal, ['signo' => $signal]);
    }

    private function freeLocksOfInterruptedJob(): void
    {
        if ($job = $this->offers->running) {
            rescue(fn () => $this->slate->rollBackTransactions($job)); // a lock may be a row
            OverlapLocks::release();
        }
    }

    /** Counts the time-out of an attempt towards $maxExceptions, once. */
    private function countTimeout(PogodJob $job, int $attempt, Throwable $e): void
    {
        $counted = "pogod:timeout:{$job->getJobId()}:$attempt";
        if ($job->maxExceptions() !== null && $this->cache->add($counted, 1, 24 * 3600)) {
            parent::markJobAsFailedIfWillExceedMaxExceptions($this->connection, $job, $e);
        }
    }

    private function recordErrors(): void
    {
        // This line is for the node's log. The attempt has the trace in its reason.
        $this->events->listen(function (JobExceptionOccurred $event) {
            $this->output->pass(ExceptionText::headline($event->exception) . "\n");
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

    protected function markJobAsFailedIfWillExceedMaxExceptions($connectionName, $job, Throwable $e): void
    {
        $this->timesOut
            ? $this->countTimeout($job, $job->attempts(), $e)
            : parent::markJobAsFailedIfWillExceedMaxExceptions($connectionName, $job, $e);
    }

    /** For a job that was stuck at its time-out, $failOnTimeout and $maxExceptions take effect at the next delivery. */
    protected function markJobAsFailedIfAlreadyExceedsMaxAttempts($connectionName, $job, $maxTries): void
    {
        $previous = $job->shouldFailOnTimeout() || $job->maxExceptions() ? $job->previousAttempt() : null;
        if ($previous && $previous['outcome'] === 'timed_out') {
            $e = Reason::toException($previous['reason'], $job);
            $this->cache->forget(CacheKeys::RUNNING_JOB . $job->uuid()); // or Laravel would count a crash too
            $this->countTimeout($job, $job->attempts() - 1, $e);
            $this->markJobAsFailedIfItShouldFailOnTimeout($connectionName, $job, $e);
            throw_if($job->hasFailed(), $e);
        }

        parent::markJobAsFailedIfAlreadyExceedsMaxAttempts($connectionName, $job, $maxTries);
    }

    /** A job that was stuck at the time-out of its last try could not be failed then. Nor could one in doubt. */
    protected function maxAttemptsExceededException($job)
    {
        $previous = $job->previousAttempt();

        return $previous && ($previous['outcome'] === 'timed_out' || Wording::isInDoubt($previous['reason']))
            ? Reason::toException($previous['reason'], $job)
            : parent::maxAttemptsExceededException($job);
    }
}
