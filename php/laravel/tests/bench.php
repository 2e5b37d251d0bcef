<?php

// Jobs a second, processor time and memory for the same empty job, worked in several ways: `make bench-laravel`.
// `scripts/test-laravel.sh bench --help` lists the options.

declare(strict_types=1);

use Illuminate\Foundation\Application;
use Illuminate\Support\Collection;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Bench\Deployment;
use Pogod\Laravel\Tests\Support\Bench\Options;
use Pogod\Laravel\Tests\Support\Bench\SlowDisk;
use Pogod\Laravel\Tests\Support\Bench\SlowNetwork;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Laravel\Tests\Support\Disk;

require __DIR__ . '/bootstrap.php';

const WARM_SECONDS = 1;

/** The backlog has so many jobs for each second, unless --backlog says otherwise. */
const JOBS_A_SECOND = 11_000;

/** With fewer jobs left at the end, a worker may have been idle. */
const SPARE_JOBS = 1000;

/** A way that runs out of jobs is measured again. From then on, all ways get twice as many. */
function measure(Way $way, Options $options, string $disk, ?SlowNetwork $network): array
{
    static $jobs;
    $warm = $options->shorten(WARM_SECONDS);
    $toRun = $options->dispatch === null ? (int) (JOBS_A_SECOND * ($warm + $options->seconds)) : 0;
    $jobs ??= $options->backlog ?? SPARE_JOBS + $toRun;

    while (true) {
        $deployment = new Deployment($way, $options, $disk, $network);
        try {
            $deployment->start($jobs);
            $deployment->project->await('the work begins', fn (): bool => Queue::size() !== $jobs);
            usleep((int) ($warm * 1e6));
            $result = observe($deployment, $options->seconds);
            $deployment->checkNetwork();
            throw_if($errors = $deployment->project->read('storage/logs/laravel.log'), $errors);
        } finally {
            $deployment->close();
        }

        if ($result !== null) {
            return $result;
        }
        printf("  %s has run out of jobs; again with %d\n", $way->title(), $jobs *= 2);
    }
}

/** Asks the server nothing for so long, and then waits until a job is done or added. Null: there were too few jobs. */
function observe(Deployment $deployment, float $seconds): ?array
{
    [$servers, $php] = [$deployment->servers(), $deployment->php()];
    $read = fn () => $deployment->log() + [
        'jobs' => Queue::size(),
        'time' => hrtime(true),
        'servers' => $servers->seconds(),
        'php' => $php->seconds(),
    ];

    $before = $read();
    usleep((int) ($seconds * 1e6));
    $hasMoved = fn (): bool => $before['jobs'] < SPARE_JOBS || Queue::size() !== $before['jobs'];
    $deployment->project->await('a job is done or added', $hasMoved);
    $after = $read();
    if ($after['jobs'] < SPARE_JOBS) {
        return null;
    }

    $done = throw_unless(abs($before['jobs'] - $after['jobs']), 'No job was done.');

    return [
        'rate' => $done * 1e9 / ($after['time'] - $before['time']),
        'servers' => ($after['servers'] - $before['servers']) * 1e6 / $done,
        'php' => ($after['php'] - $before['php']) * 1e6 / $done,
        'entries' => ($after['entries'] - $before['entries']) / $done,
        'syncs' => ($after['syncs'] - $before['syncs']) / $done,
        'mb' => $servers->megabytes() + $php->megabytes(),
    ];
}

function describe(Options $options): void
{
    printf("Laravel %s, PHP %s, %d cores for all processes\n", Application::VERSION, PHP_VERSION, exec('nproc'));
    echo $options->dispatch === null
        ? "workers: $options->workers, queues: $options->queues"
        : "dispatchers: $options->workers, bytes of text: $options->dispatch, jobs a call: " . ($options->bulk ?? 1);
    printf(', nodes: %d, delay of a sync: %s', $options->nodes, $options->sync ?? 'none');
    printf("; %g s are measured, after %g s of warming up\n", $options->seconds, $options->shorten(WARM_SECONDS));

    foreach ($options->ways as $way) {
        $pogod = escapeshellarg($options->checkout($way) . '/bin/pogod');
        $version = shell_exec($way->usesRedis() ? 'redis-server --version' : "$pogod version");
        printf("  %-26s %s\n", $way->title(), strtok($version, "\n"));
    }
}

function show(Way $way, array $figures): void
{
    $format = "  %-26s %6.0f jobs/s   a job: server %4.0f µs, PHP %4.0f µs, %.2f entries, %.2f syncs   %4.0f MB\n";
    printf($format, $way->title(), ...array_values($figures));
}

/** @param list<Way> $ways */
function summarize(array $ways, Collection $rounds): void
{
    printf("\nMedians of rounds %s\n", $rounds->keys()->join(', '));
    foreach ($ways as $way) {
        $own = $rounds->pluck($way->value);
        show($way, collect($own->first())->map(fn ($_, string $figure) => $own->median($figure))->all());
    }

    $redis = [Way::Redis, Way::RedisAlways, Way::RedisTcp, Way::RedisDefaultTcp];
    $unsupervised = in_array(Way::Supervised, $ways, true) ? [Way::Remote] : [];
    foreach ([...$redis, ...$unsupervised, Way::Script, Way::Other, Way::OtherRemote] as $base) {
        if (count($ways) === 1 || !in_array($base, $ways, true)) {
            continue;
        }

        printf("\nTimes \"%s\", round by round\n", $base->title());
        foreach (array_filter($ways, fn (Way $way) => $way !== $base) as $way) {
            $ratios = $rounds->map(fn (array $round) => $round[$way->value]['rate'] / $round[$base->value]['rate']);
            printf("  %-26s %6.2f (%.2f to %.2f)\n", $way->title(), $ratios->median(), $ratios->min(), $ratios->max());
        }
    }
}

function run(Options $options): void
{
    $disk = $options->sync === null ? getenv('SCRATCH') : SlowDisk::mount($options->sync);
    $network = $options->roundTrip === null ? null : new SlowNetwork($options->roundTrip);
    describe($options);

    [$results, $probes] = [[], []];
    foreach (range(1, $options->rounds) as $round) {
        printf("\nRound %d, a sync takes %.0f µs", $round, $probes[$round] = Disk::probe($disk));
        echo $network === null ? "\n" : ", a round trip {$network->probe()} µs\n";
        foreach ($options->ways as $way) {
            show($way, $results[$round][$way->value] = measure($way, $options, $disk, $network));
        }
    }

    $unsteady = Disk::unsteady($probes);
    if ($unsteady !== []) {
        printf("\nRounds left out, for a sync over 25%% off the median: %s\n", implode(', ', $unsteady));
    }
    summarize($options->ways, collect($results)->except($unsteady));
}

if (in_array('--help', $argv, true)) {
    exit(Options::USAGE);
}

try {
    $options = new Options(array_slice($argv, 1), without: [Way::Memory->value]);
} catch (InvalidArgumentException $e) {
    fwrite(STDERR, $e->getMessage() . "\n" . Options::USAGE);
    exit(2);
}
run($options);
