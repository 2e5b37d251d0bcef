<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Guarded;
use App\Compare\Jobs\Task;
use Illuminate\Queue\Middleware\FailOnException;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\Release;
use Illuminate\Queue\Middleware\Skip;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Cache;

$through = fn (object $middleware, Task ...$tasks) => array_map(
    fn (Task $task) => dispatch($task->through([$middleware])),
    $tasks,
);
$lock = fn () => Cache::lock('laravel-queue-overlap:key', 3600)->get();

return [
    'WithoutOverlapping frees its lock after an exception' => new Scenario(
        fn () => $through(new WithoutOverlapping('key'), new Task('a', 'throw, work', tries: 2)),
        ['JobProcessed a#2 deleted'],
    ),
    'WithoutOverlapping releases' => new Scenario(
        fn () => $lock() && $through((new WithoutOverlapping('key', 600))->shared(), new Task('a', tries: 2)),
        ['JobProcessed a#1 released', 'a job waits 10 minutes'],
    ),
    'WithoutOverlapping drops' => new Scenario(
        fn () => $lock() && $through((new WithoutOverlapping('key'))->shared()->dontRelease(), new Task('a')),
        ['JobProcessed a#1 deleted', 'lock: *'],
    ),
    'WithoutOverlapping after exit' => new Scenario(
        fn () => $through(new WithoutOverlapping('key', 600), new Task('a', 'exit, work', tries: 3)),
        ['boot'],
        differs: [Difference::OverlapAfterKill],
    ),
    'RateLimited releases' => new Scenario(
        fn () => $through(new RateLimited('hourly'), new Task('a'), new Task('b', tries: 2)),
        ['ran a#1', 'JobProcessed b#1 released', 'a job waits 60 minutes'],
    ),
    'RateLimited drops' => new Scenario(
        fn () => $through((new RateLimited('hourly'))->dontRelease(), new Task('a'), new Task('b')),
        ['ran a#1', 'JobProcessed b#1 deleted'],
    ),
    'ThrottlesExceptions waits after too many' => new Scenario(
        function () use ($through) {
            $tenMinutes = property_exists(ThrottlesExceptions::class, 'decayMinutes') ? 10 : 600;
            $through(new ThrottlesExceptions(2, $tenMinutes), new Task('a', 'throw', tries: 9));
        },
        ['ran a#2', 'JobProcessed a#3 released', 'a job waits 10 minutes'],
    ),
    'ThrottlesExceptions with a backoff' => new Scenario(
        fn () => $through((new ThrottlesExceptions())->backoff(5), new Task('a', 'throw', tries: 9)),
        ['JobProcessed a#1 released', 'a job waits 5 minutes'],
    ),
    'ThrottlesExceptions fails' => new Scenario(
        fn () => dispatch(new Guarded('failWhen', 'throw', tries: 3)),
        ['JobFailed failWhen#1 *'],
        needs: ThrottlesExceptions::class . '::failWhen',
    ),
    'Skip' => new Scenario(
        fn () => $through(Skip::when(true), new Task('a', 'throw')),
        ['JobProcessed a#1 deleted'],
        needs: Skip::class,
    ),
    'Release' => new Scenario(
        fn () => $through(Release::when(true, 600), new Task('a', tries: 2)),
        ['JobReleased a#1 released', 'a job waits 10 minutes'],
        needs: Release::class,
    ),
    'FailOnException' => new Scenario(
        fn () => dispatch(new Guarded('FailOnException', 'error, throw', tries: 3)),
        ['JobFailed FailOnException#2 *'],
        needs: FailOnException::class,
    ),
];
