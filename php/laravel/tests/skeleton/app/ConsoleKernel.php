<?php

declare(strict_types=1);

namespace App;

use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Foundation\Console\Kernel;

final class ConsoleKernel extends Kernel
{
    protected function schedule(Schedule $schedule): void
    {
        if (is_file(base_path('tasks.php'))) { // a test's own
            require base_path('tasks.php');

            return;
        }

        $definedAt = hrtime(true);

        $schedule->call(fn () => Ledger::add('task', PHP_SAPI . " $definedAt"))->name('task')->withoutOverlapping();
        $schedule->job(new Step('scheduled job'));
        $schedule->command('shop:push');
    }

    protected function commands(): void
    {
        $this->command('shop:push', function () {
            dispatch(new Step('scheduled command'));
        });
    }
}
