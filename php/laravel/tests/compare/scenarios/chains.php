<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Task;
use Illuminate\Support\Facades\Bus;
use Throwable;

$chain = fn (mixed ...$jobs) => Bus::chain($jobs)->catch(
    fn (Throwable $e) => Record::value('catch', Record::exception($e)),
);

return [
    'in order, with a retry' => new Scenario(
        fn () => $chain(new Task('a'), new Task('b', 'throw, work', tries: 2), new Task('c'))->dispatch(),
        ['ran a#1', 'ran b#2', 'ran c#1'],
    ),
    'a failure ends it' => new Scenario(
        fn () => $chain(new Task('a', 'throw'), new Task('b'))->dispatch(),
        ['catch: RuntimeException(boom)', 'failed() a *'],
    ),
    'a crash ends it' => new Scenario(
        fn () => $chain(new Task('a', 'crash'), new Task('b'))->dispatch(),
        ['boot', 'catch: MaxAttemptsExceededException(*'],
    ),
    'delete does not end it' => new Scenario(
        fn () => $chain(new Task('a', 'delete'), new Task('b'))->dispatch(),
        ['ran b#1'],
    ),
    'its queue and a delay' => new Scenario(
        fn () => $chain(new Task('a'), (new Task('b'))->onQueue('default')->delay(600))->onQueue('high')->dispatch(),
        ['JobProcessing a#1 on high', 'a job waits 10 minutes'],
    ),
    'a job adds to it' => new Scenario(
        function () use ($chain) {
            $adds = fn (Task $job) => $job->prependToChain(new Task('first'))->appendToChain(new Task('last'));
            $chain(new Task('a', $adds), new Task('b'))->dispatch();
        },
        ['ran first#1', 'ran b#1', 'ran last#1'],
    ),
    'with a batch in it' => new Scenario(
        fn () => $chain(new Task('a'), Bus::batch([new Task('b'), new Task('c')]), new Task('d'))->dispatch(),
        ['ran a#1', 'ran b#1', 'ran c#1', 'ran d#1'],
        differs: [Difference::BulkEvents],
    ),
];
