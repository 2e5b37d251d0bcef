<?php

// Pages a second under php-fpm, each of which dispatches one job: `scripts/test-laravel.sh bench-pages`.

declare(strict_types=1);

use Illuminate\Foundation\Application;
use Illuminate\Support\Collection;
use Pogod\Laravel\Tests\Support\Bench\Options;
use Pogod\Laravel\Tests\Support\Bench\Site;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Laravel\Tests\Support\Disk;

require __DIR__ . '/bootstrap.php';

const USAGE = <<<'TEXT'
    Usage: scripts/test-laravel.sh bench-pages [ROUNDS [PROCESSES]] [OPTIONS]    5 rounds and 4 processes by default

      --seconds N   how long each way is measured in a round, such as 0.5; 2 by default
      --other DIR   a built checkout of another commit, as one more way

    TEXT;

const NOT_FOR_PAGES = [
    '--ways', '--backlog', '--nodes', '--sync', '--round-trip', '--queues', '--tries', '--job-ms', '--dispatch',
];

const WARM_SECONDS = 0.5;

function measure(Site $site, Options $options): array
{
    $first = $site->firstPage();
    $site->load($options->shorten(WARM_SECONDS));

    $php = $site->php();
    $read = fn (): array => ['time' => hrtime(true), 'server' => $site->server->seconds(), 'php' => $php->seconds()];
    $before = $read();
    $pages = $site->load($options->seconds);
    $after = $read();
    $site->checkJobs();

    return [
        'rate' => $pages * 1e9 / ($after['time'] - $before['time']),
        'server' => ($after['server'] - $before['server']) * 1e6 / $pages,
        'php' => ($after['php'] - $before['php']) * 1e6 / $pages,
        'first' => $first,
    ];
}

function show(string $name, array $figures): void
{
    $format = "  %-12s %6.0f pages/s   a page: server %4.0f µs, PHP %6.0f µs   a process's first page: %5.1f ms\n";
    printf($format, $name, ...array_values($figures));
}

function summarize(Collection $rounds): void
{
    printf("\nMedians of rounds %s\n", $rounds->keys()->join(', '));
    foreach ($rounds->first() as $name => $figures) {
        show($name, array_map(fn (string $figure): float => $rounds->median("$name.$figure"), array_keys($figures)));
    }

    echo "\nTimes Redis, round by round\n";
    foreach (array_diff(array_keys($rounds->first()), ['Redis']) as $name) {
        $ratios = $rounds->map(fn (array $round): float => $round[$name]['rate'] / $round['Redis']['rate']);
        printf("  %-12s %6.2f (%.2f to %.2f)\n", $name, $ratios->median(), $ratios->min(), $ratios->max());
    }
}

function run(Options $options): void
{
    printf("Laravel %s, PHP %s, %d cores for all processes\n", Application::VERSION, PHP_VERSION, exec('nproc'));
    printf("processes of php-fpm: %d; %g s are measured\n", $options->workers, $options->seconds);
    printf("%s: TLS, with the system's certificates\n", strtok(shell_exec('pogod version'), "\n"));
    printf("%s: appendfsync always, persistent phpredis, no TLS\n", exec('redis-server --version'));

    $ways = ['pogod' => Way::Remote, 'Redis' => Way::RedisTcp] + ($options->other ? ['other pogod' => Way::Other] : []);
    $sites = array_map(fn (Way $way): Site => new Site($way, $options), $ways);
    foreach ($sites as $site) {
        $site->load(0); // compiles the code
    }

    $results = [];
    $probes = [];
    foreach (range(1, $options->rounds) as $round) {
        $probes[$round] = Disk::probe();
        printf("\nRound %d, a sync takes %.0f µs\n", $round, $probes[$round]);
        foreach ($sites as $name => $site) {
            $results[$round][$name] = measure($site, $options);
            show($name, $results[$round][$name]);
        }
    }

    $unsteady = Disk::unsteady($probes);
    if ($unsteady !== []) {
        printf("\nRounds left out, for a sync over 25%% off the median: %s\n", implode(', ', $unsteady));
    }
    summarize(collect($results)->except($unsteady));
}

if (in_array('--help', $argv, true)) {
    exit(USAGE);
}

try {
    $options = new Options(array_slice($argv, 1), without: NOT_FOR_PAGES);
} catch (InvalidArgumentException $e) {
    fwrite(STDERR, $e->getMessage() . "\n" . USAGE);
    exit(2);
}
run($options);
