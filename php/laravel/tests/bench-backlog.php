<?php

// Pushes the backlog of bench.php, with the package that the application has: another checkout's node needs its own.

declare(strict_types=1);

use App\Nap;
use App\Nothing;
use Illuminate\Contracts\Console\Kernel;
use Illuminate\Support\Facades\Queue;

require getcwd() . '/vendor/autoload.php';

(require getcwd() . '/bootstrap/app.php')->make(Kernel::class)->bootstrap();

[, $jobs, $milliseconds, $connection] = $argv;
$job = $milliseconds === '0' ? new Nothing() : new Nap((int) $milliseconds);
for ($left = (int) $jobs; $left > 0; $left -= 1000) {
    Queue::connection($connection)->bulk(array_fill(0, min($left, 1000), $job));
}
