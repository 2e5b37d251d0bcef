<?php

// The time from the dispatch of a parent until it knows that its empty children have ended: all() on pogod, beside
// Bus::batch() with then() on Redis and MariaDB. It measures CHILDREN, and a tenth of them.
//
//   scripts/test-laravel.sh bench-children [ROUNDS [WORKERS [CHILDREN]]]    5, 4 and 1000 by default

declare(strict_types=1);

use App\Gatherer;
use App\Ledger;
use Illuminate\Foundation\Application;
use Illuminate\Support\Collection;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Bench\Deployment;
use Pogod\Laravel\Tests\Support\Bench\Options;
use Pogod\Laravel\Tests\Support\Bench\Way;
use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Tests\DatabaseServer;

require __DIR__ . '/bootstrap.php';

const WAYS = [Way::Installed, Way::Remote, Way::RedisAlways, Way::Redis];

/** The table is that of Laravel's migration. Workers block in Redis, so that none sleeps when the jobs come. */
function prepareForBatches(Project $project): void
{
    $settings = Databases::create('mysql');
    DatabaseServer::of('mysql')->connect($settings['database'])->exec('create table job_batches (
        id varchar(255) primary key, name varchar(255), total_jobs int, pending_jobs int, failed_jobs int,
        failed_job_ids longtext, options mediumtext, cancelled_at int, created_at int, finished_at int)');

    $connection = var_export($settings, true);
    $project->replace('config/database.php', "'connections' => [", "'connections' => ['mysql' => $connection, ");
    $project->replace('config/queue.php', "'database' => 'sqlite'", "'database' => 'mysql'");
    $project->replace('config/queue.php', "'retry_after' => 90", "'retry_after' => 90, 'block_for' => 5");
    $project->replace('config/queue.php', "env('QUEUE_CONNECTION')", "'redis'");
}

/** @return array{ms: float, kib: float} */
function gather(Project $project, Way $way, int $children): array
{
    $run = uniqid();
    $began = hrtime(true);
    Queue::push(new Gatherer($run, $children, $way->usesRedis()));

    $project->await('the children have ended', function () use ($project, $run): bool {
        $errors = $project->read('storage/logs/laravel.log');
        throw_if($errors, $errors);

        return Ledger::of("$run end") !== [] && Queue::size() === 0;
    });

    return ['ms' => (Ledger::of("$run end")[0] - $began) / 1e6, 'kib' => max(Ledger::of("$run bytes")) / 1024];
}

/** @return array<int, array{ms: float, kib: float}> by the number of children */
function measure(Way $way, Options $options, array $sizes): array
{
    $deployment = new Deployment($way, $options, getenv('SCRATCH'));
    $gather = fn (int $children): array => gather($deployment->project, $way, $children);
    try {
        if ($way->usesRedis()) {
            prepareForBatches($deployment->project);
        }
        $deployment->start(jobs: 0);
        array_map($gather, array_fill(0, 3 * $options->workers, 10)); // workers load their classes

        return array_combine($sizes, array_map($gather, $sizes));
    } finally {
        $deployment->close();
    }
}

function show(Way $way, int $children, float $ms, float $kib, string $more = ''): void
{
    printf("  %-26s %4d children %7.1f ms   parent's peak +%5.0f KiB$more\n", $way->title(), $children, $ms, $kib);
}

function summarize(Collection $rounds, int $children): void
{
    foreach (WAYS as $way) {
        $own = $rounds->pluck("$way->value.$children");
        $ratios = $rounds->pluck(Way::Redis->value . ".$children.ms")
            ->map(fn (float $ms, int $round): float => $ms / $own[$round]['ms']);
        $speed = sprintf('   %.2f (%.2f to %.2f)', $ratios->median(), $ratios->min(), $ratios->max());
        show($way, $children, $own->median('ms'), $own->median('kib'), $speed);
    }
}

$options = new Options(array_slice($argv, 1, 2));
$most = (int) ($argv[3] ?? 1000);
throw_if($most < 10 || $most > 1000, 'CHILDREN is 10 to 1000.');
$sizes = [intdiv($most, 10), $most];

printf("Laravel %s, PHP %s, $options->workers workers, %d cores\n", Application::VERSION, PHP_VERSION, exec('nproc'));
echo shell_exec('pogod version | head -1; redis-server --version');
echo DatabaseServer::of('mysql')->connect()->getAttribute(PDO::ATTR_SERVER_VERSION), ", which syncs each commit\n";

$results = [];
$probes = [];
foreach (range(1, $options->rounds) as $round) {
    $probes[$round] = Disk::probe(getenv('SCRATCH'));
    printf("\nRound %d, a sync takes %.0f µs\n", $round, $probes[$round]);
    foreach (WAYS as $way) {
        $results[$round][$way->value] = measure($way, $options, $sizes);
        foreach ($results[$round][$way->value] as $children => $figures) {
            show($way, $children, ...$figures);
        }
    }
}

$steady = collect($results)->except(Disk::unsteady($probes));
printf("\nMedians of the rounds with a steady disk (%s), ", $steady->keys()->join(', '));
printf("and times as fast as \"%s\"\n", Way::Redis->title());
foreach ($sizes as $children) {
    summarize($steady, $children);
}
