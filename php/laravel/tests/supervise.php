<?php

// Keeps a remote queue:work running in the working directory. The arguments are its options.

declare(strict_types=1);

require __DIR__ . '/../../src/autoload.php';
require __DIR__ . '/skeleton/app/Operator.php';

$command = ['setpriv', '--pdeathsig', 'KILL', PHP_BINARY, 'artisan', 'queue:work', ...array_slice($argv, 1)];

while (true) {
    $worker = proc_open($command, [], $pipes);
    if (proc_close($worker) === SIGKILL) {
        App\Operator::freeJobsOfDeadWorkers(getcwd());
    }
}
