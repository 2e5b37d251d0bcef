<?php

// Messages a second, dispatched and handled, beside Symfony's Redis transport: `make bench-symfony`.
// `scripts/test-symfony.sh bench --help` lists the options.

declare(strict_types=1);

use Illuminate\Support\Collection;
use Pogod\Laravel\Tests\Support\Bench\Options;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Symfony\Tests\Support\Deployment;
use Pogod\Symfony\Tests\Support\Project;

require __DIR__ . '/bootstrap.php';
require_once 'Illuminate/Support/autoload.php';

const DISPATCH_SECONDS = 0.5;
const WARM_SECONDS = 0.5;

/** The backlog has so many messages for each second, unless --backlog says otherwise. */
const MESSAGES_A_SECOND = 12_000;

/** With fewer messages left at the end, a worker may have been idle. */
const SPARE_MESSAGES = 1000;

/** A way that runs out of messages is measured again. From then on, all ways get twice as many. */
function measure(Way $way, Options $options): array
{
    static $backlog;
    $warm = $options->shorten(WARM_SECONDS);
    $backlog ??= $options->backlog ?? SPARE_MESSAGES + (int) (MESSAGES_A_SECOND * ($warm + $options->seconds));

    $deployment = new Deployment($way, $options->workers);
    try {
        $dispatched = $deployment->dispatch($options->shorten(DISPATCH_SECONDS));
        $deployment->fill($backlog);
        $deployment->work();
        usleep((int) ($warm * 1e6));

        [$before, $after] = observe($deployment, $options->seconds);
        $log = $deployment->project->read('var/log/processes.log');
    } finally {
        $deployment->close();
    }

    if ($after['messages'] < SPARE_MESSAGES) {
        printf("  %s has run out of messages; again with %d\n", $way->title(), $backlog *= 2);

        return measure($way, $options);
    }
    $done = $before['messages'] - $after['messages'];
    throw_if($done <= 0 || preg_match('/\[(error|critical)]/', $log), "The workers have failed:\n$log");

    return [
        'dispatched' => $dispatched,
        'handled' => $done * 1e9 / ($after['time'] - $before['time']),
        'server' => ($after['server'] - $before['server']) * 1e6 / $done,
        'php' => ($after['php'] - $before['php']) * 1e6 / $done,
    ];
}

/** Returns the counters before and after. It asks the server nothing for so long, then waits until one is handled. */
function observe(Deployment $deployment, float $seconds): array
{
    [$server, $php] = [$deployment->server(), $deployment->php()];
    $read = fn () => [
        'messages' => $deployment->count(),
        'time' => hrtime(true),
        'server' => $server->seconds(),
        'php' => $php->seconds(),
    ];

    $before = $read();
    usleep((int) ($seconds * 1e6));
    $limit = max($before['messages'], SPARE_MESSAGES);
    $deployment->project->await('a message is handled', fn (): bool => $deployment->count() < $limit);

    return [$before, $read()];
}

/** @param list<Way> $ways */
function summarize(string $figure, array $ways, Collection $rounds): void
{
    $bases = array_filter([Way::Redis, Way::RedisAlways, Way::Memory], fn ($base) => in_array($base, $ways, true));

    printf("\nMessages %s a second, medians of rounds %s\n", $figure, $rounds->keys()->join(', '));
    foreach ($ways as $way) {
        printf('  %-26s %6.0f', $way->title(), $rounds->median("$way->value.$figure"));
        foreach ($bases as $base) {
            $ratios = $rounds->map(fn (array $round) => $round[$way->value][$figure] / $round[$base->value][$figure]);
            printf('  %5.2f (%.2f to %.2f) x %s', $ratios->median(), $ratios->min(), $ratios->max(), $base->title());
        }
        echo "\n";
    }
}

if (in_array('--help', $argv, true)) {
    exit(Options::USAGE_OF_SYMFONY);
}

try {
    $ways = array_column([Way::QueueWork, Way::Remote, Way::Supervised, Way::RedisTcp, Way::RedisDefaultTcp], 'value');
    $flags = ['--other', '--nodes', '--sync', '--queues', '--tries', '--job-ms', '--dispatch', '--bulk', '--print'];
    $options = new Options(array_slice($argv, 1), without: [...$flags, ...$ways]);
    throw_unless(extension_loaded('redis'), InvalidArgumentException::class, 'PHP has no extension "redis".');
} catch (InvalidArgumentException $e) {
    fwrite(STDERR, $e->getMessage() . "\n" . Options::USAGE_OF_SYMFONY);
    exit(2);
}

echo Project::installed('bench')->run('pogod php bin/console --version && pogod version && redis-server --version');
printf("PHP %s, %d cores for all processes\n", PHP_VERSION, exec('nproc'));
printf('workers: %d; ', $options->workers);
printf("%g s are measured, after %g s of warming up\n", $options->seconds, $options->shorten(WARM_SECONDS));

[$results, $probes] = [[], []];
foreach (range(1, $options->rounds) as $round) {
    printf("\nRound %d, a sync takes %.0f µs\n", $round, $probes[$round] = Disk::probe());
    foreach ($options->ways as $way) {
        $figures = $results[$round][$way->value] = measure($way, $options);
        $format = "  %-26s %6.0f dispatched/s %6.0f handled/s   CPU to handle one: server %4.0f µs, PHP %4.0f µs\n";
        printf($format, $way->title(), ...array_values($figures));
    }
}

if ($unsteady = Disk::unsteady($probes)) {
    printf("\nRounds left out, for a sync over 25%% off the median: %s\n", implode(', ', $unsteady));
}
summarize('dispatched', $options->ways, collect($results)->except($unsteady));
summarize('handled', $options->ways, collect($results)->except($unsteady));
