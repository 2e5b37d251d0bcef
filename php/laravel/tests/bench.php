<?php

// Jobs a second and memory for the same empty job, worked in four ways: `make bench-laravel`.

declare(strict_types=1);

use App\Nothing;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\Disk;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\Server;

require __DIR__ . '/bootstrap.php';

const JOBS = 4000;

/** Starts one way of working, with its jobs pushed. @return list<int> its processes, the server first */
function start(Project $project, string $way, int $workers): array
{
    $project->replace('pogod.toml', 'processes = 1', 'processes = 0'); // the scheduler's
    $project->replace('pogod.toml', 'processes = 4', 'processes = ' . ($way === 'pogod, script' ? $workers : 0));
    $project->boot();

    if (str_starts_with($way, 'pogod')) {
        $pids = [(new Server($project))->start()->connect()->process->getPid()];
        Queue::connection()->pause();
        Queue::bulk(array_fill(0, JOBS, new Nothing()));
        Queue::connection()->resume();
    } else {
        $sync = $way === 'Redis, always' ? '--appendonly yes --appendfsync always' : '';
        $pids = [$project->start("redis-server --port 0 --unixsocket storage/redis.sock $sync")->getPid()];
        $project->await('Redis listens', fn () => @stream_socket_client('unix://' . storage_path('redis.sock')));
        Queue::setDefaultDriver('redis');
        Queue::bulk(array_fill(0, JOBS, new Nothing()));
    }

    $command = 'pogod php artisan queue:work --quiet --sleep=.05 ' . config('queue.default');
    while ($way !== 'pogod, script' && count($pids) <= $workers) {
        $pids[] = $project->start($command)->getPid();
    }

    return $pids;
}

/** The proportional set size of a process and all below it. */
function megabytes(int|string $pid): float
{
    preg_match('/^Pss: +(\d+)/m', file_get_contents("/proc/$pid/smaps_rollup"), $pss);
    $children = explode(' ', implode(array_map(file_get_contents(...), glob("/proc/$pid/task/*/children"))));

    return $pss[1] / 1024 + array_sum(array_map(megabytes(...), array_filter($children)));
}

/** The first quarter of the jobs warms up. */
function measure(string $way, int $workers): array
{
    $project = Project::installed();
    $pids = start($project, $way, $workers);

    $project->await('all are warm', fn () => Queue::size() < JOBS * 0.75);
    [$jobs, $began] = [Queue::size(), hrtime(true)];
    while (Queue::size() > 0) {
        usleep(5000);
    }
    $result = ['rate' => $jobs * 1e9 / (hrtime(true) - $began), 'mb' => array_sum(array_map(megabytes(...), $pids))];

    throw_if($errors = $project->read('storage/logs/laravel.log'), $errors);
    $project->close();

    return $result;
}

[$rounds, $workers] = [(int) ($argv[1] ?? 5), (int) ($argv[2] ?? 4)];
$ways = ['pogod, script', 'pogod, queue:work', 'Redis, always', 'Redis, default'];
printf("%d workers, Laravel %s, PHP %s\n", $workers, Illuminate\Foundation\Application::VERSION, PHP_VERSION);
passthru('redis-server --version');

$results = collect(range(1, $rounds))->map(function (int $round) use ($ways, $workers) {
    printf('round %d, a sync takes %.0f µs:', $round, Disk::probe());
    $result = array_combine($ways, array_map(fn ($way) => measure($way, $workers), $ways));
    vprintf(" %.0f %.0f %.0f %.0f jobs/s\n", array_column($result, 'rate'));

    return $result;
});

foreach ($ways as $way) {
    $ratios = $results->map(fn (array $round) => $round[$way]['rate'] / $round['Redis, always']['rate']);
    printf('%-18s %6.0f jobs/s %5.0f MB', $way, $results->median("$way.rate"), $results->median("$way.mb"));
    printf("   %.2f x Redis, always (%.2f to %.2f)\n", $ratios->median(), $ratios->min(), $ratios->max());
}
