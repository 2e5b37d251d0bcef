<?php

// Messages a second, dispatched and handled, beside Symfony's Redis transport: `make bench-symfony`.

declare(strict_types=1);

use Illuminate\Support\Collection;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Symfony\Tests\Support\Deployment;
use Pogod\Symfony\Tests\Support\Project;

require __DIR__ . '/bootstrap.php';
require_once 'Illuminate/Support/autoload.php';

const WAYS = [Way::WorkAhead, Way::Script, Way::RedisAlways, Way::Redis];
const DISPATCH_SECONDS = 0.5;
const WARM_SECONDS = 0.5;
const HANDLE_SECONDS = 1.5;

/** With fewer messages left at the end, a worker may have been idle. */
const SPARE_MESSAGES = 1000;

/** A way that runs out of messages is measured again. From then on, all ways get twice as many. */
function measure(Way $way): array
{
    static $backlog = 30_000;

    $deployment = new Deployment($way);
    try {
        $dispatched = $deployment->dispatch(DISPATCH_SECONDS);
        $deployment->fill($backlog);
        $deployment->work();
        usleep((int) (WARM_SECONDS * 1e6));

        [$before, $began] = [$deployment->count(), hrtime(true)];
        usleep((int) (HANDLE_SECONDS * 1e6));
        [$after, $ended] = [$deployment->count(), hrtime(true)];
        $log = $deployment->project->read('var/log/processes.log');
    } finally {
        $deployment->close();
    }

    if ($after < SPARE_MESSAGES) {
        printf("  %s has run out of messages; again with %d\n", $way->title(), $backlog *= 2);

        return measure($way);
    }
    throw_if($after >= $before || preg_match('/\[(error|critical)]/', $log), "The workers have failed:\n$log");

    return ['dispatched' => $dispatched, 'handled' => ($before - $after) * 1e9 / ($ended - $began)];
}

function summarize(string $figure, Collection $rounds): void
{
    printf("\nMessages %s a second, medians of rounds %s\n", $figure, $rounds->keys()->join(', '));
    foreach (WAYS as $way) {
        printf('  %-26s %6.0f', $way->title(), $rounds->median("$way->value.$figure"));
        foreach ([Way::Redis, Way::RedisAlways] as $base) {
            $ratios = $rounds->map(fn (array $round) => $round[$way->value][$figure] / $round[$base->value][$figure]);
            printf('  %5.2f (%.2f to %.2f) x %s', $ratios->median(), $ratios->min(), $ratios->max(), $base->title());
        }
        echo "\n";
    }
}

$rounds = $argv[1] ?? '5';
if ($argc > 2 || !ctype_digit($rounds) || $rounds < 1 || !extension_loaded('redis')) {
    fwrite(STDERR, "Usage: scripts/test-symfony.sh bench [ROUNDS]\nIt needs redis-server and php-redis.\n");
    exit(2);
}

echo Project::installed('bench')->run('pogod php bin/console --version && pogod version && redis-server --version');
printf("PHP %s, %d cores for all processes\n", PHP_VERSION, exec('nproc'));

[$results, $probes] = [[], []];
foreach (range(1, (int) $rounds) as $round) {
    printf("\nRound %d, a sync takes %.0f µs\n", $round, $probes[$round] = Disk::probe());
    foreach (WAYS as $way) {
        $figures = $results[$round][$way->value] = measure($way);
        printf("  %-26s %6.0f dispatched/s %6.0f handled/s\n", $way->title(), ...array_values($figures));
    }
}

if ($unsteady = Disk::unsteady($probes)) {
    printf("\nRounds left out, for a sync over 25%% off the median: %s\n", implode(', ', $unsteady));
}
summarize('dispatched', collect($results)->except($unsteady));
summarize('handled', collect($results)->except($unsteady));
