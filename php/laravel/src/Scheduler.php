<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Console\Events\ScheduledTaskStarting;
use Illuminate\Contracts\Console\Kernel;
use RuntimeException;
use Symfony\Component\Console\Input\ArrayInput;
use Symfony\Component\Console\Output\StreamOutput;

/** The script of a [[schedule]]: schedule:run in a PHP host that waits for it. */
final class Scheduler
{
    /**
     * Waits for one slot and runs the tasks that are due. pogod then forks a fresh host for the next one.
     *
     * The application is booted for each slot, because a schedule is good for one minute only: between() reads the
     * clock when the task is defined, and a closure that has thrown once counts as failed for ever.
     */
    public static function run(string $basePath): void
    {
        frankenphp_handle_request(static function () use ($basePath): void {
            self::awaitSlot();

            $app = Console::boot($basePath);
            $app['events']->listen(ScheduledTaskStarting::class, self::leaveSignalsAlone(...));

            $kernel = $app->make(Kernel::class);
            $input = new ArrayInput(['command' => 'schedule:run']);
            $status = $kernel->handle($input, new StreamOutput(fopen('php://output', 'w'), decorated: false));
            $kernel->terminate($input, $status);

            if ($status !== 0) {
                throw new RuntimeException("schedule:run ended with status $status");
            }
        });
    }

    /** Laravel reads this machine's clock. While that is behind the cluster's, it shows the minute before. */
    private static function awaitSlot(): void
    {
        $early = strtotime($_SERVER['POGO_SCHEDULED_AT']) - microtime(true);
        if ($early > 0) {
            usleep((int) ceil(min($early, 60) * 1e6));
        }
    }

    /** The signals of a PHP host are pogod's. */
    private static function leaveSignalsAlone(ScheduledTaskStarting $event): void
    {
        if (isset($event->task->releaseOnTerminationSignals)) {
            $event->task->releaseOnTerminationSignals = false;
        }
    }
}
