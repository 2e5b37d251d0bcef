<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Task;
use Closure;
use Illuminate\Contracts\Foundation\MaintenanceMode;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Queue\Events\WorkerQueuePaused;
use Illuminate\Support\Defer\DeferredCallback;
use Illuminate\Support\Defer\DeferredCallbackCollection;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Process;
use Illuminate\Support\Facades\Queue;
use RuntimeException;

// The first job changes something in the worker, and the second meets that.
$before = fn (Task $second, Closure $first) => fn () => array_map(dispatch(...), [new Task('a', $first), $second]);

return [
    'Looping holds the next job back' => new Scenario(
        $before(new Task('b'), function () {
            $refusals = 2;
            Queue::looping(function () use (&$refusals) {
                if ($refusals > 0) {
                    Record::value('refusals left', --$refusals);

                    return false;
                }
            });
        }),
        ['refusals left: 0', 'JobProcessed b#1 deleted'],
    ),
    'a listener deletes the job before it runs' => new Scenario(
        $before(new Task('dropped', 'throw'), function () {
            Queue::before(fn (JobProcessing $e) => $e->job->resolveName() === 'dropped' ? $e->job->delete() : null);
        }),
        ['JobProcessed dropped#1 deleted'],
    ),
    'a listener throws before the job' => new Scenario(
        $before(new Task('refused', tries: 2), function () {
            Queue::before(function (JobProcessing $event) {
                throw_if($event->job->resolveName() === 'refused', new RuntimeException('boom'));
            });
        }),
        ['JobReleasedAfterException refused#1 *', 'failed() refused RuntimeException(boom)'],
    ),
    'a listener throws after the job' => new Scenario(
        $before(new Task('regretted'), function () {
            Queue::after(function (JobProcessed $event) {
                throw_if($event->job->resolveName() === 'regretted', new RuntimeException('boom'));
            });
        }),
        ['ran regretted#1', 'JobExceptionOccurred regretted#1 *'],
    ),
    'queue:restart' => new Scenario(
        $before(new Task('b'), fn () => Artisan::call('queue:restart')),
        ['JobProcessed a#1 deleted', 'WorkerStopping 0*', 'boot', 'ran b#1'],
    ),
    'a job tells the worker to quit' => new Scenario(
        $before(new Task('b'), fn () => app('queue.worker')->shouldQuit = true),
        ['JobProcessed a#1 deleted', 'WorkerStopping 0*', 'boot', 'ran b#1'],
    ),
    'too much memory' => new Scenario(
        $before(new Task('b'), fn () => State::$property = str_repeat('x', 130 << 20)),
        ['JobProcessed a#1 deleted', 'WorkerStopping 12*', 'boot', 'ran b#1'],
    ),
    'terminating callbacks and shutdown functions wait for the end' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                app()->terminating(fn () => Record::add('terminating'));
                register_shutdown_function(fn () => Record::add('shutdown'));
            }));
            dispatch(new Task('b', fn () => State::$property = str_repeat('x', 130 << 20)));
        },
        ['ran b#1', 'WorkerStopping *', 'terminating', 'shutdown', 'boot'],
    ),
    'set_time_limit counts no sleep' => new Scenario(
        $before(new Task('b'), function () {
            set_time_limit(1);
            usleep(1_500_000);
            set_time_limit(0);
        }),
        ['JobProcessed a#1 deleted', 'ran b#1'],
    ),
    'set_time_limit ends a job that computes' => new Scenario(
        function () {
            dispatch(new Task('a', fn (Task $job) => $job->attempts() === 1 && set_time_limit(1) && $job->act('spin')));
        },
        ['log error: Maximum execution time of 1 second exceeded', 'boot', 'failed() a MaxAttemptsExceededException(*'],
    ),
    'dump() and echo write text' => new Scenario(
        function (Stage $stage) {
            dispatch(new Task('a', function () {
                dump(['dumped' => 42]);
                echo "echoed\n";
            }));
            yield;
            $output = $stage->outputWith('echoed');
            Record::value('text, HTML', [str_contains($output, '"dumped" => 42'), str_contains($output, 'sf-dump')]);
        },
        ['text, HTML: [true,false]'],
    ),
    'it runs in the console' => new Scenario(
        $before(new Task('b'), function () {
            Record::value('console', [app()->runningInConsole(), app()->isDownForMaintenance(), url('/')]);
            Record::value('streams', [defined('STDIN'), defined('STDOUT'), defined('STDERR')]);
            Record::value('limit', ini_get('max_execution_time'));
        }),
        ['console: [true,false,"http://localhost"]', 'streams: [true,true,true]'],
    ),
    'the command is queue:work' => new Scenario(
        $before(new Task('b'), fn () => Record::value('is queue:work', app()->runningConsoleCommand('queue:work'))),
        ['is queue:work: true'],
    ),
    'PHP_SAPI and pcntl_fork' => new Scenario(
        $before(new Task('b'), function () {
            $child = function_exists('pcntl_fork') ? @pcntl_fork() : -1;
            if ($child === 0) {
                posix_kill(getmypid(), 9);
            }
            Record::value('PHP', PHP_SAPI . ($child > 0 ? ', can fork' : ', cannot fork'));
        }),
        ['ran b#1'],
        differs: [Difference::Php],
    ),
    'a job starts PHP' => new Scenario(
        $before(new Task('b'), fn () => Record::add(Process::run([PHP_BINARY, '-r', 'echo PHP_SAPI;'])->output())),
        ['cli'],
    ),
    'maintenance mode' => new Scenario(
        $before(new Task('b'), fn () => app()->instance(MaintenanceMode::class, new Maintenance())),
        ['down, rounds left: 0', 'JobProcessed b#1 deleted'],
    ),
    'a paused queue' => new Scenario(
        function () {
            dispatch(new Task('a', fn () => Queue::pause(config('queue.default'), 'high')));
            dispatch(new Task('b', function () {
                dispatch(new Task('urgent'))->onQueue('high');
                dispatch(new Task('c', 'resume'));
            }));
        },
        ['WorkerQueuePaused', 'ran c#1', 'WorkerQueueResumed', 'ran urgent#1'],
        needs: WorkerQueuePaused::class,
    ),
    'a queue that is paused for a time' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                Queue::pauseFor(config('queue.default'), 'high', 600);
                cache()->put('id', Queue::pushOn('high', new Task('urgent', 'compare-id')), 600);
                dispatch(new Task('b', 'resume'));
            }));
        },
        ['WorkerQueuePaused', 'ran b#1', 'WorkerQueueResumed', 'ran urgent#1', 'same id: true'],
        needs: WorkerQueuePaused::class,
    ),
    'what artisan tells of the command' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                Record::value('command', [app('the command'), $GLOBALS['argv'][1], defined('LARAVEL_START')]);
            }));
        },
        ['command: [["queue:work","queue:work",false],"queue:work",true]'],
    ),
    'defer()' => new Scenario(
        $before(new Task('b'), function () {
            app(DeferredCallbackCollection::class)[] = new DeferredCallback(fn () => Record::add('deferred'));
        }),
        ['JobProcessed a#1 deleted', 'deferred', 'ran b#1'],
        needs: DeferredCallback::class,
    ),
];
