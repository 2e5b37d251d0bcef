<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Forgiving;
use App\Compare\Jobs\Handler;
use App\Compare\Jobs\Task;
use App\Compare\Jobs\Unique;
use App\Compare\Jobs\UniqueUntilProcessing;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\PogodException;
use RuntimeException;
use Throwable;

use function Illuminate\Events\queueable;

$rollBackUnique = function () {
    DB::beginTransaction();
    dispatch(new Unique('a'))->afterCommit();
    DB::rollBack();
    dispatch(new Task('b'));
};
$pushAndClear = fn (string $queue, int $bytes) => function () use ($queue, $bytes) {
    try {
        Queue::push(new Task('a', with: str_repeat('x', $bytes)), queue: $queue);
        Record::value('stored', Queue::clear($queue));
    } catch (PogodException) {
        Record::add('refused');
    }
};

return [
    'a unique job, until it is done' => new Scenario(
        function () {
            dispatch(new Unique('a', 'release, work', tries: 2));
            dispatch(new Unique('a', 'throw'));
            yield;
            dispatch(new Unique('a'));
            yield;
        },
        ['JobProcessed a#2 deleted', 'JobQueued a', 'JobProcessed a#1 deleted'],
    ),
    'a unique job that waits keeps its lock' => new Scenario(
        fn () => dispatch(new Unique('a', 'throw', tries: 2, backoff: 600)),
        ['a job waits 10 minutes', 'lock: *'],
    ),
    'a unique job that is cleared keeps its lock' => new Scenario(
        function () {
            dispatch(new Unique('a'))->delay(600);
            Artisan::call('queue:clear', ['--queue' => 'default', '--force' => true]);
        },
        ['lock: *'],
    ),
    'a unique job that fails' => new Scenario(
        fn () => dispatch(new Unique('a', 'throw')),
        ['failed() a *'],
    ),
    'a unique job that crashes' => new Scenario(
        fn () => dispatch(new Unique('a', 'crash')),
        ['boot', 'failed() a *'],
    ),
    'unique until processing' => new Scenario(
        function () {
            dispatch(new UniqueUntilProcessing('a', fn () => dispatch(new UniqueUntilProcessing('a'))));
        },
        ['ran a#1', 'JobQueued a', 'ran a#1'],
    ),
    'a closure' => new Scenario(
        function () {
            $greeting = 'hello';
            dispatch(fn () => Record::add($greeting));
        },
        ['JobProcessing Closure *', 'hello'],
    ),
    'a closure that fails' => new Scenario(
        function () {
            dispatch(fn () => throw new RuntimeException('boom'))
                ->catch(fn (Throwable $e) => Record::value('catch', Record::exception($e)));
        },
        ['catch: RuntimeException(boom)', 'failed record Closure *'],
    ),
    'a queued listener' => new Scenario(
        fn () => event('order.shipped', 'an order'),
        ['JobProcessing *Listener#1 on high', 'heard of an order#1'],
    ),
    'a queued listener that fails' => new Scenario(
        fn () => event('order.shipped', 'a lost order'),
        ['heard of a lost order#2', 'failed() a lost order RuntimeException(boom)', 'failed record * on high: *'],
    ),
    'a queued closure as a listener' => new Scenario(
        function () {
            Event::listen('order.paid', queueable(fn (int $sum) => Record::value('paid', $sum))->resolve());
            event('order.paid', 7);
        },
        ['JobProcessing *', 'paid: 7'],
    ),
    'a class and a method' => new Scenario(
        fn () => Queue::push(Handler::class . '@tidy', ['price' => 1.5, 'list' => []]),
        ['data: {"price":1.5,"list":[]}'],
    ),
    'a queued command' => new Scenario(
        fn () => Artisan::queue('cache:forget', ['key' => 'nothing']),
        ['JobProcessed *#1 deleted'],
    ),
    'bulk' => new Scenario(
        fn () => Queue::bulk([new Task('a'), (new Task('b'))->delay(600), new Task('c')]),
        ['ran a#1', 'ran c#1', 'a job waits 10 minutes'],
        differs: [Difference::BulkEvents],
    ),
    'a job pushes, and runs another at once' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                dispatch(new Task('later'));
                dispatch_sync(new Task('now'));
            }));
        },
        ['JobProcessed now#1 *', 'JobProcessed a#1 deleted', 'ran later#1'],
    ),
    'a model is read anew' => new Scenario(
        function () {
            $order = Order::create(['name' => 'old']);
            dispatch(new Task('a', fn (Task $job) => Record::value('name', $job->with->name), with: $order));
            $order->update(['name' => 'new']);
        },
        ['name: new'],
    ),
    'a missing model' => new Scenario(
        function () {
            dispatch(new Task('a', tries: 3, with: $order = Order::create(['name' => 'gone'])));
            $order->delete();
        },
        ['JobFailed a#1 * ModelNotFoundException(*', 'failed record a *ModelNotFoundException*'],
    ),
    'deleteWhenMissingModels' => new Scenario(
        function () {
            dispatch(new Forgiving(Forgiving::class, with: $order = Order::create(['name' => 'gone'])));
            $order->delete();
        },
        ['JobProcessed *Forgiving#1 deleted'],
    ),
    'afterCommit waits for the outermost transaction' => new Scenario(
        function () {
            DB::beginTransaction();
            DB::transaction(function () {
                dispatch(new Task('a'))->afterCommit();
                dispatch(new Task('b'))->beforeCommit();
            });
            Record::add('commit');
            DB::commit();
        },
        ['JobQueued b', 'commit', 'JobQueued a', 'ran b#1', 'ran a#1'],
    ),
    'afterCommit and a rollback in a job' => new Scenario(
        function () {
            dispatch(new Task('a', function (Task $job) {
                DB::transaction(function () use ($job) {
                    Order::create(['name' => "of attempt {$job->attempts()}"]);
                    dispatch(new Task("after {$job->attempts()}"))->afterCommit();
                    $job->act($job->attempts() === 1 ? 'throw' : 'work');
                });
            }, tries: 2));
        },
        ['ran after 2#1', 'row: of attempt 2'],
    ),
    'a rollback drops a unique job' => new Scenario($rollBackUnique, ['ran b#1'], [Difference::LockAfterRollback]),
    'queue:retry counts anew' => new Scenario(
        function () {
            dispatch(new Task('a', 'throw', tries: 2))->onQueue('high');
            yield;
            Artisan::call('queue:retry', ['id' => ['all']]);
            yield;
        },
        ['JobFailed a#2 *', 'JobRetryRequested *', 'JobProcessing a#1 on high', 'JobFailed a#2 *', 'failed record a *'],
    ),
    'queue:forget' => new Scenario(
        function () {
            dispatch(new Task('a', 'throw'));
            yield;
            Artisan::call('queue:forget', ['id' => app('queue.failer')->ids()[0]]);
            Record::value('failed jobs', app('queue.failer')->count());
        },
        ['JobFailed a#1 *', 'failed jobs: 0'],
    ),
    'a space in the name of a queue' => new Scenario(
        $pushAndClear('night shift', 0),
        ['JobQueueing a'],
        differs: [Difference::Limits],
    ),
    'a payload of 2 MiB' => new Scenario(
        $pushAndClear('default', 2 << 20),
        ['JobQueueing a'],
        differs: [Difference::Limits],
    ),
    'size and clear' => new Scenario(
        function () {
            dispatch(new Task('a'));
            dispatch(new Task('b'))->delay(600);
            Record::value('size, cleared, size', [Queue::size(), Queue::clear('default'), Queue::size()]);
        },
        ['size, cleared, size: [2,2,0]'],
    ),
];
