<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Contracts\Console\Kernel;
use Pogod\Laravel\Schedule\Background;
use Pogod\Laravel\Schedule\ExitWatch;
use Pogod\Laravel\Schedule\TaskReports;
use Pogod\Laravel\Schedule\Tasks;
use Pogod\Laravel\Schedule\WatchedMutex;
use Pogod\Scheduled\Reporter;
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
        Console::actAs('schedule:run');

        if (getenv(ExitWatch::CLEANER)) {
            Console::boot($basePath);
            WatchedMutex::releaseAbandoned();
            Background::sweep();

            return;
        }

        frankenphp_handle_request(static function () use ($basePath): void {
            self::exitIfRepeated();
            self::awaitSlot();

            $app = Console::boot($basePath);
            $reporter = Reporter::ofThisRun();
            $reports = new TaskReports($reporter);
            $app['events']->subscribe(new Tasks());
            $app['events']->subscribe($reports);
            WatchedMutex::releaseAbandoned();

            $kernel = $app->make(Kernel::class);
            $input = new ArrayInput(['command' => 'schedule:run']);
            $status = $kernel->handle($input, new StreamOutput(fopen('php://output', 'w'), decorated: false));
            if ($status === 0) {
                $reports->noteRest();
            }
            $reporter->close();
            rescue(Background::sweep(...));
            $kernel->terminate($input, $status);

            if ($status !== 0) {
                throw new RuntimeException("schedule:run ended with status $status");
            }
        });
    }

    /**
     * Makes each run one "at most once", whatever pogod.toml says: a run that was cut off may have done any of its
     * tasks. A delivery that has certainly not begun is not counted as an attempt.
     */
    private static function exitIfRepeated(): void
    {
        $runs = array_filter(
            iterator_to_array(Node::jobs($_SERVER['POGO_WORKER'], 'reserved'), false),
            static fn (array $run): bool => $run['payload'] === $_SERVER['POGO_SCHEDULED_AT'],
        );
        if ($runs === []) {
            throw new RuntimeException('The run was taken from this node before it began.');
        }

        foreach ($runs as $run) {
            if ($first = $run['history'][0] ?? null) {
                $what = $first['outcome'] === 'error' ? 'failed' : 'cut off';
                echo ltrim("{$first['output']}\n"), "$what, and not repeated: {$first['reason']}\n";
                exit(1);
            }
        }
    }

    /** Laravel reads this machine's clock. While that is behind the cluster's, it shows the minute before. */
    private static function awaitSlot(): void
    {
        $early = strtotime($_SERVER['POGO_SCHEDULED_AT']) - microtime(true);
        if ($early > 0) {
            usleep((int) ceil(min($early, 60) * 1e6));
        }
    }
}
