<?php

// One process of bench-locks.php. For each order on its input it takes and releases a lock for a time, and answers.

declare(strict_types=1);

use Illuminate\Contracts\Console\Kernel;
use Illuminate\Database\QueryException;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;

require getcwd() . '/vendor/autoload.php';

/** With one lock for all, MariaDB ends some statements as deadlocks. An application would try again too. */
function despiteDeadlocks(Closure $call): bool
{
    return retry(1000, fn () => $call(), when: fn ($e) => $e instanceof QueryException && $e->getCode() === '40001');
}

(require getcwd() . '/bootstrap/app.php')->make(Kernel::class)->bootstrap();

// Settings of a connection, for which Laravel 10 has no keys.
DB::connection('sqlite')->unprepared('pragma busy_timeout = 60000; pragma synchronous = full');
echo json_encode(['booted' => true]), "\n";

while ($order = fgets(STDIN)) {
    [$store, $name, $from, $until] = json_decode($order);
    Cache::setDefaultDriver($store);
    usleep(max(0, intdiv($from - hrtime(true), 1000)));

    [$times, $refused] = [[], 0];
    do {
        $began = hrtime(true);
        $lock = Cache::lock($name, 600);
        if (despiteDeadlocks($lock->get(...))) {
            throw_unless(despiteDeadlocks($lock->release(...)), "$store has not released $name.");
            $times[] = hrtime(true) - $began;
        } else {
            $refused++;
        }
    } while (hrtime(true) < $until);

    echo json_encode(['ended' => hrtime(true), 'times' => $times, 'refused' => $refused]), "\n";
}
