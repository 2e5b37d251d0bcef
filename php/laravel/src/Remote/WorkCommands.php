<?php

declare(strict_types=1);

namespace Pogod\Laravel\Remote;

use Illuminate\Console\Events\CommandStarting;
use Illuminate\Foundation\Bootstrap\HandleExceptions;
use Illuminate\Queue\Console\WorkCommand;
use Illuminate\Queue\Events\WorkerStopping;
use Illuminate\Support\Facades\Event;
use Pogod\Attempts\Trace;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Framework\SignalHandlers;
use Pogod\Laravel\Node;
use Pogod\Laravel\Queue\WaitingWorker;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Remote\Alarm;
use Pogod\Remote\OpenAttempts;
use Symfony\Component\Console\Output\ConsoleOutputInterface;
use Symfony\Component\Console\Output\OutputInterface;

/**
 * What queue:work and queue:listen need at their start and their end, in a PHP without pogo.so.
 *
 * @internal
 */
final class WorkCommands
{
    /** queue:listen does not pass its --timeout to the queue:work that it starts for each job. */
    private const LISTEN_TIMEOUT = 'QUEUE_LISTEN_TIMEOUT';

    /** Two of the chunks in which PHP takes its memory. */
    private const SPARE_BYTES = 4 << 20;

    public static function starting(CommandStarting $event): void
    {
        // Laravel frees this to report a lack of memory. If that report ran out too, no job would be given back.
        HandleExceptions::$reservedMemory = str_repeat(' ', self::SPARE_BYTES);

        // The job then waits for its back-off. After "crashed" the node might fail it, without a call of failed().
        OpenAttempts::$causeAtExit = 'error';

        if (self::timeoutOfListener() !== null) {
            return; // queue:listen has warned already
        }

        // With --once there is no alarm anyway. Artisan's events have an input and an output.
        // @mago-expect analysis:possible-method-access-on-null,possibly-null-argument(2)
        if ($event->command === 'queue:work' && !$event->input->hasParameterOption('--once')) {
            self::warn($event->output, Alarm::warning());
        }

        // Laravel only logs what a poll throws, so the worker would seem to be idle.
        if (!Node::answers('default')) {
            $why = Node::gateway()->lastError();
            self::warn($event->output, "pogod gives this worker no jobs yet: $why. Check POGOD_URL and POGOD_TOKEN.");
        }
    }

    /** Returns pogod's worker in place of Laravel's own. Also for a PHP with pogo.so. */
    public static function workerFor(object $stock): object
    {
        return Node::isRemote() ? RemoteWorker::replace($stock) : WaitingWorker::replace($stock);
    }

    /**
     * Unless pogod is the default connection, queue:work and its subclasses are made with Laravel's own worker. No
     * event tells of a command that another one calls, but the container calls each handle(). Also for pogo.so.
     */
    public static function watch(WorkCommand $made): void
    {
        $method = $made::class . '@handle';
        if (!app()->hasMethodBinding($method)) {
            app()->bindMethod($method, static function (WorkCommand $command): mixed {
                self::replaceWorker($command);

                return app()->call($command->handle(...));
            });
        }
    }

    /** Also for a PHP with pogo.so. */
    public static function passTimeoutOn(CommandStarting $event): void
    {
        if ($event->command === 'queue:listen') {
            // Artisan's events have an input.
            // @mago-expect analysis:possible-method-access-on-null
            $_ENV[self::LISTEN_TIMEOUT] = (string) (int) $event->input->getOption('timeout');
        }
    }

    /** The --timeout of the worker that calls pop(). Null if no worker's loop does, and 0 for no limit. */
    public static function timeoutOfWorker(): ?int
    {
        $options = Caller::optionsOfLoop();

        return $options === null ? null : self::timeoutOfListener() ?? (int) $options->timeout;
    }

    /** Null unless queue:listen has started this process. */
    public static function timeoutOfListener(): ?int
    {
        $seconds = getenv(self::LISTEN_TIMEOUT);

        return $seconds === false ? null : (int) $seconds;
    }

    /** A worker that is about to kill itself runs no shutdown function that would give its job back. */
    public static function timedOut(): void
    {
        if (SignalHandlers::killsAtTimeOut()) {
            $reason = 'timed out' . Trace::interrupted();
            Event::listen(WorkerStopping::class, static fn () => OpenAttempts::abandon('timed_out', $reason));
        }
    }

    private static function replaceWorker(WorkCommand $command): void
    {
        $connection = $command->hasArgument('connection') ? $command->argument('connection') : null;
        $isPogod = is_string($connection) && QueueConfig::isPogod($connection);
        if (!$isPogod || QueueConfig::isPogod(config('queue.default'))) {
            return;
        }

        $stock = app('queue.worker');
        Internals::replaceWorker($command, $stock, app()->instance('queue.worker', self::workerFor($stock)));
    }

    private static function warn(OutputInterface $output, ?string $warning): void
    {
        if ($warning !== null) {
            $errors = $output instanceof ConsoleOutputInterface ? $output->getErrorOutput() : $output;
            $errors->writeln($warning, OutputInterface::OUTPUT_RAW | OutputInterface::VERBOSITY_QUIET);
        }
    }
}
