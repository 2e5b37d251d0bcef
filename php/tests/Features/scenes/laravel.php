<?php

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Closure;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Broadcast;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Illuminate\Support\Facades\RateLimiter;
use Illuminate\Support\Facades\Redis;
use Illuminate\Support\Str;
use Pogod\Laravel\Pogod;

function artisan(string $arguments, Closure $check, int $per = 1): array
{
    return command(site()->php('artisan.php') . " $arguments", $check, $per);
}

/** A check: so many more jobs wait. */
function queues(int $more, string $queue = 'default'): Closure
{
    return changes(fn (): int => Queue::size($queue), $more);
}

function failedCount(): int
{
    return site()->way->isPeer()
        ? DB::table('failed_jobs')->count()
        : array_sum(array_column(json_decode(pogo_queue_status())->queues, 'failed'));
}

/** A check: so many more jobs have failed. */
function fails(int $more): Closure
{
    return changes(failedCount(...), $more);
}

/** @return list<Job> each of another user */
function jobs(int $count, string $class = Job::class, int $bytes = 256): array
{
    static $user = 0;

    return many($count, function () use ($class, $bytes, &$user): Job {
        return new $class(text($bytes), ++$user);
    });
}

function fillQueue(int $count, string $queue = 'default', string $class = Job::class, int $bytes = 256): void
{
    inChunks($count, function (int $some) use ($queue, $class, $bytes): void {
        foreach (array_chunk(jobs($some, $class, $bytes), min(500, intdiv(5_000_000, $bytes))) as $jobs) {
            Queue::bulk($jobs, '', $queue);
        }
    });
}

/** Lets jobs of the queue "mail" fail. The file "uuids" has those of the oldest. */
function fillFailed(int $count, int $bytes = 256): void
{
    $line = "#1 /app/vendor/laravel/framework/src/Illuminate/Pipeline/Pipeline.php(144): Dispatcher->dispatchNow()\n";
    $reason = "RuntimeException: The gateway answered 503 in /app/Job.php:9\nStack trace:\n" . str_repeat($line, 16);

    inChunks($count, function (int $some) use ($reason, $bytes): void {
        fillQueue($some, 'mail', bytes: $bytes);
        $payloads = site()->way->isPeer() ? failInTable($reason) : failInNode($some, $reason);
        is_file('uuids') || site()->write('uuids', json_encode(array_map(fn ($p) => json_decode($p)->uuid, $payloads)));
    });
}

function failInTable(string $reason): array
{
    $payloads = Redis::lrange('queues:mail', 0, -1);
    Redis::del('queues:mail', 'queues:mail:notify');
    $log = fn (string $payload) => app('queue.failer')->log('redis', 'mail', $payload, $reason);
    DB::transaction(fn () => array_map($log, $payloads));

    return $payloads;
}

function failInNode(int $count, string $reason): array
{
    for ($all = []; count($all) < $count; $all = [...$all, ...$taken]) {
        $taken = json_decode(pogo_queue_reserve_many(['mail'], 500, 10), true);
        throw_unless($taken, 'No job came.');
        pogo_queue_settle_many(array_map(fn (array $job): array => $job + ['fail' => $reason], $taken));
    }

    return array_column($all, 'payload');
}

function oldUuid(int $number): string
{
    return json_decode(site()->read('uuids'))[$number];
}

/** A peer has no together(), and needs none. */
function together(Closure $work): void
{
    site()->way->isPeer() ? $work() : Pogod::together($work);
}

function dispatchAll(array $jobs): void
{
    array_walk($jobs, fn (Job $job) => dispatch($job));
}

/** The figure for each job, if $send gets so many at a time. */
function dispatches(Closure $send, int $count = 1, string $class = Job::class, int $bytes = 256): array
{
    $calls = $count === 1 ? times(150) : 2;
    $jobs = many($calls, fn (): array => jobs($count, $class, $bytes));

    return Meter::loop($calls, fn (int $i) => $send($jobs[$i]), queues($calls * $count), $count);
}

function inBlock(array $jobs): void
{
    together(fn () => dispatchAll($jobs));
}

function afterCommit(array $jobs): void
{
    DB::transaction(fn () => dispatchAll(array_map(fn (Job $job): Job => $job->afterCommit(), $jobs)));
}

function startQueueWork(float $sleep = 0.05): void
{
    if (site()->way !== Way::Hosted) {
        site()->start(site()->php('artisan.php') . " queue:work --quiet --memory=4096 --sleep=$sleep");
    }
}

/** The figure for each tick of the jobs. Unless $check says otherwise, none is left. */
function runs(array|Closure $jobs, ?int $ticks = null, ?Closure $check = null): array
{
    $send = is_array($jobs) ? fn () => inBlock($jobs) : $jobs;

    return worked(fn () => dispatch(new Calls('waitAtGate')), $send, $ticks ?? count($jobs), $check ?? queues(0));
}

function runsThrough(object $middleware, int $count, int $left = 0): array
{
    $through = fn (Job $job): Job => $job->through([new TicksIfReleased(), $middleware]);

    return runs(array_map($through, jobs($count)), check: queues($left));
}

function repeats(string $what, int $count): array
{
    return runs([new Repeats($what, $count)], $count);
}

/** @return array<string, string> */
function values(int $count): array
{
    return array_fill_keys(many($count, fn (int $i): string => "price $i"), text());
}

function broadcasts(): int
{
    return (int) (site()->way->isPeer()
        ? Str::match('/calls=(\d+)/', Redis::info('commandstats')['cmdstat_publish'] ?? '')
        : Str::match('/^pogod_websocket_messages_total (\d+)/m', site()->get('/metrics')));
}

/** The time from when so many jobs are due until the first is taken, or all are ready. */
function fallDue(int $count, string $queue, bool $all): array
{
    $due = ceil(microtime(true) + 0.1 + $count / 10_000);
    inChunks($count, function (int $some) use ($due, $queue): void {
        $job = ['job' => 'Job@handle', 'attempts' => 0, 'data' => text()];
        $payloads = many($some, fn (): string => json_encode(['uuid' => Str::uuid()] + $job));
        site()->way->isPeer()
            ? Redis::zadd("queues:$queue:delayed", array_fill_keys($payloads, $due))
            : pogo_queue_push_many($queue, $payloads, ['delay' => max(0, $due - microtime(true))]);
    });
    usleep((int) max(0, ($due - microtime(true)) * 1e6));

    // Redis makes them all ready before it hands out the first.
    $isDone = $all && !site()->way->isPeer()
        ? fn (): bool => json_decode(pogo_queue_status($queue))->queues[0]->pending === $count
        : fn (): bool => Queue::pop($queue) !== null;

    return Meter::clock(fn (): bool => Meter::await($isDone), gives(true));
}

function schedules(int $tasks, int $due): array
{
    $line = "env TASKS=$tasks DUE=$due " . site()->php('artisan.php') . ' schedule:run';

    return command($line, changes(ticks(...), $due));
}

$both = [Way::Extension, Way::Http];
$all = [...$both, Way::ThreeNodes];
$workers = [...$all, Way::Hosted];
$bulk = fn (array $jobs) => Queue::bulk($jobs);

return [
    new Scene('Laravel', $all, 'failed jobs', [1000, 20_000], onTable: true, fill: fillFailed(...), rows: [
        'queue:retry UUID' => fn () => artisan('queue:retry ' . oldUuid(0), queues(1, 'mail')),
        'queue:retry of an unknown UUID' => fn () => artisan('queue:retry ' . Str::uuid(), says('Unable to find')),
        'queue:forget UUID' => fn () => artisan('queue:forget ' . oldUuid(1), fails(-1)),
        'queue:prune-failed that deletes nothing' => fn () => artisan('queue:prune-failed', says(' 0 entries')),
        'count() of failed jobs' => fn () =>
            Meter::loop(times(300), fn () => app('queue.failer')->count(), gives(failedCount())),
        'queue:flush, each job' => fn (int $n) => artisan('queue:flush', fails(-failedCount()), $n),
    ]),
    new Scene('Laravel', $both, 'failed jobs', [100, 600], onTable: true, fill: fillFailed(...), rows: [
        'queue:failed, each job' => fn (int $n) =>
            artisan('queue:failed', fn (string $output): bool => substr_count($output, '@mail') === $n, $n),
        'queue:retry all, each job' => fn (int $n) => artisan('queue:retry all', queues($n, 'mail'), $n),
    ]),
    new Scene('Laravel', $both, 'other queues', [10, 100], onTable: true, rows: [
        'queue:retry all beside queues' => function (int $n): array {
            together(fn () => many($n, fn (int $i) => Queue::pushOn("tenant-$i", new Job())));
            fillFailed(times(100));

            return artisan('queue:retry all', queues(times(100), 'mail'));
        },
    ]),
    new Scene('Laravel', $both, 'waiting jobs', [1000, 20_000], fill: fillQueue(...), rows: [
        'Queue::size()' => fn (int $n) => Meter::loop(times(300), fn () => Queue::size(), gives($n)),
        'queue:monitor' => fn (int $n) => artisan('queue:monitor default', says("[$n]")),
        'queue:clear' => fn (int $n) => artisan('queue:clear --force', queues(-$n)),
    ]),

    new Scene('Laravel', $all, 'bytes', [256, 10_000], rows: [
        'dispatch()' => fn (int $n) => dispatches(dispatchAll(...), bytes: $n),
        'Queue::bulk by payload, each job' => fn (int $n) => dispatches($bulk, times(100), bytes: $n),
        'Cache::put' => fn (int $n) => Meter::loop(times(150), fn () => Cache::put('a', text($n), 600), gives(true)),
        'Cache::get' => function (int $n): array {
            Cache::put('b', text($n), 600);

            return Meter::loop(times(300), fn () => Cache::get('b'), gives(text($n)));
        },
    ]),
    new Scene('Laravel', $all, 'calls', [150], rows: [
        'a unique job' => fn () => dispatches(dispatchAll(...), class: Unique::class),
        'a duplicate of a unique job' => fn (int $n) =>
            Meter::loop($n, fn () => dispatchAll([new Unique()]), queues(1)),
        'Cache::increment' => fn (int $n) => Meter::loop($n, fn () => Cache::increment('count'), gives($n)),
        'Cache::lock' => fn (int $n) => Meter::loop($n, fn () => Cache::lock('a', 60)->get(fn () => 7), gives(7)),
        'RateLimiter::attempt' => fn (int $n) =>
            Meter::loop($n, fn () => RateLimiter::attempt('a', $n, tick(...), 600), changes(ticks(...), $n)),
    ], alone: [
        'Pogod::job()' => function (int $n): array {
            $handle = Pogod::dispatch(new Job());

            return Meter::loop($n, fn () => json_encode(Pogod::job($handle)), says('"ready"'));
        },
    ]),
    new Scene('Laravel', $all, 'at once', [100, 500], rows: [
        'Queue::bulk, each job' => fn (int $n) => dispatches($bulk, $n),
        'Bus::batch, each job' => fn (int $n) => dispatches(fn (array $jobs) => Bus::batch($jobs)->dispatch(), $n),
        'together(), each job' => fn (int $n) => dispatches(inBlock(...), $n),
    ]),
    new Scene('Laravel', $all, 'at once', [20, 100, 3000], rows: [
        'together(), each unique job' => fn (int $n) => dispatches(inBlock(...), $n, Unique::class),
        'afterCommit, each job' => fn (int $n) => dispatches(afterCommit(...), $n),
        'afterCommit, each unique job' => fn (int $n) => dispatches(afterCommit(...), $n, Unique::class),
        'Cache::putMany, each key' => fn (int $n) =>
            Meter::loop(3, fn () => Cache::putMany(values($n), 600), gives(true), $n),
        'Cache::many, each key' => function (int $n): array {
            Cache::putMany($values = values($n), 600);

            return Meter::loop(times(10), fn () => Cache::many(array_keys($values)), gives($values), $n);
        },
    ]),
    new Scene('Laravel', $both, 'at once', [100, 500], onTable: true, env: ['POGOD_OUTBOX' => 'sqlite'], rows: [
        'the outbox, each job' => function (int $n): array {
            (require dirname(__DIR__, 3) . '/laravel/stubs/outbox-migration.php')->up();

            return dispatches(fn (array $jobs) => DB::transaction(fn () => dispatchAll($jobs)), $n);
        },
    ]),
    new Scene('Laravel', [Way::Extension], 'models', [10, 500], rows: [
        'a job with models' => function (int $n): array {
            $orders = Order::hydrate(many($n, fn (int $id): array => ['id' => $id]));

            return Meter::loop(times(30), fn () => dispatchAll([new WithModels($orders)]), queues(times(30)));
        },
    ]),
    new Scene('Laravel', $all, 'channels', [8, 80, 80], env: [
        'REVERB_APP_ID' => 'shop',
        'REVERB_APP_KEY' => 'shop-key',
        'REVERB_APP_SECRET' => 'of-the-benchmark',
    ], rows: [
        'a broadcast without listeners' => function (int $n): array {
            $channels = many($n, fn (int $i): string => "orders.$i");
            $send = fn () => Broadcast::connection()->broadcast($channels, 'shipped', ['text' => text()]);

            return Meter::loop(times(200), $send, changes(broadcasts(...), times(200) * $n));
        },
    ]),

    new Scene('Laravel', $workers, 'jobs', [100], fill: fn () => startQueueWork(), env: [
        'POGOD_JOB_LOG' => 'info',
    ], rows: [
        'running an empty job' => fn (int $n) => runs(jobs($n)),
        'running a job of 100 KB' => fn (int $n) => runs(jobs(intdiv($n, 4), bytes: 100_000)),
        'running a job of a batch' => fn (int $n) => runs(fn () => Bus::batch(jobs($n))->dispatch(), $n),
        'running a unique job' => fn (int $n) => runs(jobs($n, Unique::class)),
        'running an encrypted job' => fn (int $n) => runs(jobs($n, Encrypted::class)),
        'running a job that fails' => fn (int $n) => runs(jobs($n, Fails::class), check: fails($n)),
        'WithoutOverlapping, lock free' => fn (int $n) => runsThrough(new WithoutOverlapping('free'), $n),
        'WithoutOverlapping, lock held' => function (int $n): array {
            $middleware = new WithoutOverlapping('held', releaseAfter: 3600);
            Cache::lock($middleware->getLockKey(new Job()), 3600)->get();

            return runsThrough($middleware, $n, left: $n);
        },
        'RateLimited, under its limit' => fn (int $n) => runsThrough(new RateLimited('wide'), $n),
        'RateLimited, over its limit' => fn (int $n) => runsThrough(new RateLimited('closed'), $n, left: $n - 1),
        'Log::info() in a job' => fn (int $n) => repeats('info', 10 * $n),
        'Log::debug(), which the job\'s log drops' => fn (int $n) => repeats('debug', 10 * $n),
    ], alone: [
        'progress()' => fn (int $n) => repeats('progress', 100 * $n),
    ]),
    new Scene('Laravel', [Way::Hosted], 'jobs', [100], toml: fn () => "[queue.default]\nfailed_to = 'dead'", rows: [
        'running a job that fails, with failed_to' => function (int $n): array {
            startQueueWork();

            return runs(jobs($n, Fails::class), check: fails($n));
        },
    ]),
    new Scene('Laravel', $workers, 'in a job', [20, 100, 400], fill: fn () => startQueueWork(), rows: [
        'a chain, each job' => fn (int $n) => runs(fn () => Bus::chain(jobs($n))->dispatch(), $n),
    ], alone: [
        'step(), each' => fn (int $n) => repeats('step', $n),
        'step() and sleep(), each' => fn (int $n) => repeats('sleep', min($n, 490)),
        'all(), each child' => fn (int $n) => repeats('child', $n),
    ]),
    new Scene('Laravel', [...$both, Way::Hosted], 'running jobs of 100 KB', [8, 20, 60], rows: [
        'a later try with $maxExceptions' => function (int $n): array {
            // This process takes the other jobs, as other workers would.
            $send = function () use ($n): void {
                fillQueue($n, bytes: 100_000);
                many($n, fn () => site()->way->isPeer() ? Queue::pop() : pogo_queue_reserve(['default'], 10));
                dispatch(new TriesAgain(times(50)));
            };
            startQueueWork();

            return runs($send, times(50), queues($n));
        },
    ]),

    new Scene('Laravel', $workers, rows: [
        'from a dispatch to its start' => function (): array {
            startQueueWork(sleep: 1);

            return timeToStart(fn () => dispatch(new Calls('noteStart')));
        },
    ]),
    new Scene('Laravel', [Way::Extension], 'delayed jobs', [1000, 20_000], rows: [
        'from due until the first is taken' => fn (int $n) => fallDue($n, 'first', all: false),
        'from due until all are ready' => fn (int $n) => fallDue($n, 'all', all: true),
    ]),

    new Scene('Laravel', $both, 'tasks', [10, 100], rows: [
        'schedule:run, one due' => fn (int $n) => schedules($n, 1),
        'schedule:run, all due' => fn (int $n) => schedules($n, $n),
    ]),
    new Scene('Laravel', $both, rows: [
        'an empty command' => fn () => artisan('env', says('environment')),
        'an empty page' => fn () => page('/', queues(0)),
        'a page that dispatches' => fn () => page('/dispatch', queues(times(100))),
    ]),
];
