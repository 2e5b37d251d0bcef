<?php

// The command, the HTTP API, and PHP without a framework. Laravel makes their jobs.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;
use Illuminate\Support\Facades\Queue;
use Pogod\Client;
use Pogod\Laravel\Tests\Support\Workers;

/** @param string $peer the command in its place */
function pogod(string $arguments, Closure $check, float $per = 1, string $peer = ''): array
{
    $data = site()->way->isPeer() ? '' : escapeshellarg(dirname(readlink(getenv('POGOD_SOCKET'))));

    return command($data ? "env POGOD_DATA_DIR=$data pogod $arguments" : $peer, $check, $per);
}

/** The figure of a request. The node keeps some answers for seconds, as it does for a dashboard. */
function api(string $path, Closure $check, int $per = 1): array
{
    return Meter::loop(times(30), fn (): string => site()->get($path), $check, $per);
}

/** The figure of a request that the node answers in parts, each from where it has stopped. */
function apiToItsEnd(string $path, Closure $check): array
{
    return Meter::processor(function () use ($path): string {
        do {
            $answer = site()->get($path);
        } while (str_contains($answer, '"complete":false'));

        return $answer;
    }, $check);
}

/** Returns the bytes of its page, and of the files that this names. */
function loadDashboard(): int
{
    $get = fn (string $path): string => file_get_contents(Workers::urlOf(site()->node) . "/$path");
    preg_match_all('~(?:src|href)="[./]*([^":]+\.(?:js|css|svg))\b~', $page = $get(''), $files);

    return strlen($page . implode(array_map($get, $files[1])));
}

/** The queue "default" also gets a job with a tag, and some with another name. "mail" has the failed ones. */
function fillNode(int $count): void
{
    fillFailed(intdiv($count, 4));
    fillQueue($count);
    fillQueue(intdiv($count, 8), class: Encrypted::class);
    dispatch(new Tagged(text(), user: 7_654_321));
}

/** As many queues and schedules. */
function declarations(int $count): string
{
    $tables = "[queue.tenant-%d]\n[[schedule]]\nname = 'report-%1\$d'\nat = '2099-01-01 00:00'\n";

    return implode(many($count, fn (int $i): string => sprintf($tables, $i)));
}

function fillGroups(int $count, string $queue): void
{
    foreach (array_chunk(range(1, $count), 500) as $groups) {
        $push = fn (int $i): array => ['queue' => $queue, 'payload' => text(), 'options' => ['group' => "tenant-$i"]];
        pogo_queue_push_each(array_map($push, $groups));
    }
}

function takesOfGroups(int $count, string $queue): array
{
    fillGroups($count, $queue);
    $take = fn (): int => pogo_queue_ack($queue, json_decode(pogo_queue_reserve([$queue], 10))->id);

    return Meter::loop(times(150), $take, queues(-times(150), $queue));
}

function stop(): int
{
    return site()->node->process->stop(60);
}

/** The figure of a start, until the node is ready. */
function start(): array
{
    $isKept = queues(0);
    stop();

    return Meter::processor(fn () => site()->node->start(), $isKept);
}

function whileStopped(Closure $row): array
{
    stop();
    try {
        return $row();
    } finally {
        site()->node->start()->connect();
    }
}

function backUp(): int
{
    site()->node->run('pogod backup --force saved');
    clearstatcache();

    return filesize('saved');
}

/** The figure for each of so many failed jobs, all of which the command takes. */
function ofFailed(int $count, string $arguments, string $artisan = ''): array
{
    Queue::clear('mail');
    fillFailed($count);

    return pogod($arguments, fails(-$count), $count, site()->php('artisan.php') . " $artisan");
}

function restores(string $options, int $count): array
{
    backUp();

    return command('pogod restore saved --data ' . uniqid() . " $options", says($count), $count);
}

$one = [Way::OneNode];
$all = [Way::OneNode, Way::ThreeNodes];
$both = [Way::Extension, Way::Http];
$found = says('Tagged');
$redis = 'redis-cli -s redis.sock';
$name = '--name ' . escapeshellarg(Encrypted::class);
$tag = '--tag shop:7654321';

return [
    new Scene('pogod', $all, 'waiting jobs, and a quarter as many failed', [1000, 20_000], fill: fillNode(...), alone: [
        'queue search, a field' => fn () => pogod("queue search 'user: 7654321'", $found),
        'queue search --tag' => fn () => pogod("queue search $tag", $found),
        'queue search --name' => fn () => pogod('queue search --name ' . escapeshellarg(Tagged::class), $found),
        'queue peek' => fn () => pogod('queue peek default', says('quick brown')),
        'queue failed' => fn () => pogod('queue failed mail', says('answered 503')),
        'queue reasons' => fn () => pogod('queue reasons mail', says('answered 503')),
        'GET /jobs/reasons' => fn () => apiToItsEnd('/api/v1/jobs/reasons', says('answered 503')),
        'GET /jobs/reasons?q' => fn () => apiToItsEnd('/api/v1/jobs/reasons?q=brown', says('answered 503')),
        'GET /jobs, a page' => fn () => api('/api/v1/jobs?state=ready&limit=50', says('"ready"')),
        'GET /status' => fn () => api('/status', says('"mail"')),
        'GET /metrics' => fn () => api('/metrics', says('"mail"')),
        'GET /overview' => fn () => api('/api/v1/overview', says('"jobs"')),
        'GET /history' => fn () => api('/api/v1/history', says('"step')),
        'GET /history/names' => fn () => api('/api/v1/history/names', says('"rows"')),
        'GET /forecasts' => fn () => api('/api/v1/forecasts', says('"default"')),
        'GET the dashboard' => fn () => Meter::loop(times(10), loadDashboard(...), fn (int $bytes) => $bytes > 50_000),
        'backup, each job' => fn (int $n) => pogod('backup --force saved', fn () => filesize('saved') > 256 * $n, $n),
        'queue clear --tag' => fn () => pogod("queue clear default --yes $tag", queues(-1)),
        'queue clear --name, each job' => fn (int $n) =>
            pogod("queue clear default --yes $name", queues(-intdiv($n, 8)), intdiv($n, 8)),
    ]),
    new Scene('pogod', $one, 'jobs', [1000, 20_000], fill: fillQueue(...), rows: [
        'status' => fn (int $n) => pogod('status', says($n), peer: "$redis llen queues:default"),
        'queue search, a text that no job has' => fn () => pogod(
            'queue search absent --json',
            fn (string $output): bool => $output === "0\n" || json_decode($output)->jobs === [],
            peer: "$redis lrange queues:default 0 -1 | grep -ci absent || true",
        ),
    ], alone: [
        'doctor' => fn () => command('pogod doctor --json || true', says('"findings"')),
        'restore, each job' => fn (int $n) => restores('--json', $n),
        'restore --dry-run, each job' => fn (int $n) => restores('--json --dry-run', $n),
        'compact, each job' => fn (int $n) => whileStopped(fn () => pogod('compact --json', says('"after'), $n)),
        'start' => start(...),
        'stop' => function (): array {
            $figure = Meter::clock(stop(...), gives(0));
            site()->node->start()->connect();

            return $figure;
        },
    ]),
    new Scene('pogod', $one, 'failed jobs', [1000, 5000], onTable: true, alone: [
        'queue retry --all, each job' => fn (int $n) => ofFailed($n, 'queue retry mail --all'),
        'queue retry --all --error, each job' => fn (int $n) => ofFailed($n, 'queue retry mail --all --error 503'),
    ], rows: [
        'queue purge, each job' => fn (int $n) => ofFailed($n, 'queue purge mail --yes', 'queue:flush'),
    ]),
    new Scene('pogod', $one, 'bytes in a job', [256, 10_000], fill: function (int $n): void {
        fillFailed(times(100), $n);
        fillQueue(times(300), bytes: $n);
        dispatch(new Tagged(text($n), user: 7_654_321));
    }, alone: [
        'queue peek by payload' => fn () => pogod('queue peek default', says('The q')),
        'queue failed by payload' => fn () => pogod('queue failed mail', says('answered 503')),
        'queue search, a text, each KB of a payload' => fn (int $n) =>
            pogod('queue search 7654321', $found, $n / 1000),
        'queue search, a field, each KB of a payload' => fn (int $n) =>
            pogod("queue search 'user: 7654321'", $found, $n / 1000),
    ]),
    new Scene('pogod', $one, 'jobs of 100 KB that are gone', [10, 200], alone: [
        'the size of a backup' => function (int $n): array {
            fillQueue(times(1000));
            fillQueue($n, 'imports', bytes: 100_000);
            pogod('queue clear imports --yes', queues(-$n, 'imports'));

            return [backUp(), 'bytes'];
        },
    ]),
    new Scene('pogod', $all, 'queues, schedules and groups', [10, 100], toml: declarations(...), alone: [
        'status by queues' => fn () => pogod('status', says('tenant-1')),
        'config reload by queues' => fn () => pogod('config reload --json', says('{')),
        'queue push by queues' => fn () => pogod('queue push tenant-1 text', queues(1, 'tenant-1')),
        'an idle second by queues' => fn () => Meter::processor(fn () => usleep(times(100) * 10_000), queues(0)),
        'GET /status, each queue' => fn (int $n) => api('/status', says("tenant-$n"), $n),
        'GET /metrics, each queue' => fn (int $n) => api('/metrics', says("tenant-$n"), $n),
        'GET /overview by queues' => fn () => api('/api/v1/overview', says('"jobs"')),
        'GET /schedules, each' => fn (int $n) => api('/api/v1/schedules', says("report-$n"), $n),
        'GET /groups' => fn () => api('/api/v1/queues/default/groups', says('tenant-')),
        'GET /locks' => fn () => api('/api/v1/locks', says('tenant-')),
        'start by queues' => start(...),
    ], fill: function (int $n): void {
        fillGroups($n, 'default');
        many($n, fn (int $i) => pogo_lock_acquire("tenant-$i", 'owner', 3600));
    }),
    new Scene('pogod', $one, 'queues and schedules', [10, 100], toml: declarations(...), rows: [
        'php -r' => fn () => pogod("php -r 'echo 7;'", gives('7'), peer: readlink('/proc/self/exe') . " -r 'echo 7;'"),
    ]),
    new Scene('pogod', [Way::Hosted], 'waiting jobs', [1000, 20_000], alone: [
        'php reload' => function (int $n): array {
            fillQueue($n, 'imports');

            return Meter::clock(fn () => site()->node->run('pogod php reload --json'), says('"reloaded":true'));
        },
    ]),

    new Scene('PHP', $both, 'bytes', [256, 10_000], alone: [
        'pushMany() of 50, each KB' => function (int $n): array {
            $client = new Client();
            $push = fn (): string => $client->pushMany('a', array_fill(0, 50, text($n)));

            return Meter::loop(times(20), $push, queues(50 * times(20), 'a'), 50 * $n / 1000);
        },
        'list() of 50, each KB' => function (int $n): array {
            ($client = new Client())->pushMany('b', array_fill(0, 50, text($n)));
            $list = fn (): int => count(json_decode($client->list('b', 'ready', 50))->jobs);

            return Meter::loop(times(20), $list, gives(50), 50 * $n / 1000);
        },
    ]),
    new Scene('PHP', [Way::Extension], 'bytes', [256, 10_000], toml: fn () => "[[pool]]\nprocesses = 1", alone: [
        'pogo_dispatch and pogo_await' => function (int $n): array {
            $task = fn (): array => pogo_await(pogo_dispatch('Task', ['text' => text($n)]), 60);

            return Meter::loop(times(200), $task, gives(['text' => text($n)]));
        },
    ]),
    new Scene('PHP', [Way::Extension, Way::ThreeNodes], 'groups', [1000, 10_000], alone: [
        'take and ack of groups' => fn (int $n) => takesOfGroups($n, 'default'),
        'take and ack of groups with limits' => fn (int $n) => takesOfGroups($n, 'limited'),
    ], toml: fn () => "[queue.limited]\ngroup_concurrency = 1\ngroup_rate = '10/m'"),
];
