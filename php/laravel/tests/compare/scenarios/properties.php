<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Debounced;
use App\Compare\Jobs\Encrypted;
use App\Compare\Jobs\Task;
use App\Compare\Jobs\WithAttributes;
use App\Compare\Jobs\WithMethods;
use DateInterval;
use Generator;
use Illuminate\Queue\Attributes\DebounceFor;
use Illuminate\Queue\Attributes\Tries;

return [
    'a job that works' => new Scenario(
        fn () => dispatch(new Task('a')),
        ['JobQueued a', 'Looping', 'JobPopping', 'JobPopped a#1', 'ran a#1', 'JobProcessed a#1 deleted', 'Looping'],
    ),
    'jobs run in the order of their pushes' => new Scenario(
        fn () => array_map(dispatch(...), [new Task('a'), new Task('b'), new Task('c')]),
        ['ran a#1', 'ran b#1', 'ran c#1'],
    ),
    'the more urgent queue goes first' => new Scenario(
        // A node gives its own worker's later queues a turn now and then, but never in two such rounds in a row.
        function (Stage $stage): Generator {
            $isRemote = (bool) config('services.pogod.url');
            for ($round = 1; $round <= ($isRemote ? 1 : 2); $round++) {
                array_map(dispatch(...), [new Task('a'), (new Task('b'))->onQueue('high')]);
                $stage->awaitNoneReserved();
                yield;

                $lines = Record::take();
                if (current(preg_grep('/^ran /', $lines)) === 'ran b#1') {
                    break;
                }
            }
            array_map(Record::add(...), $lines);
        },
        ['JobProcessing b#1 on high', 'ran a#1'],
    ),
    'a retry goes behind the jobs that wait' => new Scenario(
        fn () => array_map(dispatch(...), [new Task('a', 'throw, work', tries: 2), new Task('b')]),
        ['ran a#1', 'ran b#1', 'ran a#2'],
    ),
    'tries that run out' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', tries: 3)),
        ['ran a#3', 'failed() a RuntimeException(boom)', 'failed record a on default: RuntimeException: boom'],
    ),
    'tries without a limit' => new Scenario(
        fn () => dispatch(new Task('a', str_repeat('throw, release, ', 8) . 'work', tries: 0)),
        ['JobProcessed a#17 deleted'],
    ),
    'tries() and backoff()' => new Scenario(
        fn () => dispatch(new WithMethods('a', 'throw')),
        ['ran a#3', 'a job waits 15 minutes'],
    ),
    'attributes' => new Scenario(
        fn () => dispatch(new WithAttributes()),
        ['JobFailed *WithAttributes#2 on high *'],
        needs: Tries::class,
    ),
    'one backoff' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', tries: 2, backoff: 600)),
        ['JobReleasedAfterException a#1 *', 'a job waits 10 minutes'],
    ),
    'a list of backoffs' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', tries: 9, backoff: [0, 1, 1200])),
        ['ran a#3', 'a job waits 20 minutes'],
    ),
    'no backoff after the last try' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', tries: 1, backoff: 600)),
        ['failed() a RuntimeException(boom)'],
    ),
    'maxExceptions counts no releases' => new Scenario(
        fn () => dispatch(new Task('a', 'throw, release, release, throw', tries: 9, maxExceptions: 2)),
        ['JobFailed a#4 *'],
    ),
    'retryUntil goes before tries' => new Scenario(
        fn () => dispatch(new Task('a', 'throw, throw, work', tries: 1, retryUntil: now()->addHour())),
        ['JobProcessed a#3 deleted'],
    ),
    'retryUntil has passed' => new Scenario(
        fn () => dispatch(new Task('a', tries: 5, retryUntil: now()->subMinute())),
        ['JobFailed a#1 * MaxAttemptsExceededException(*'],
    ),
    'retryUntil with maxExceptions' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', maxExceptions: 3, retryUntil: now()->addHour())),
        ['JobFailed a#3 *'],
    ),
    'a delay is waited for' => new Scenario(
        function () {
            $task = new Task('a', fn (Task $job) => Record::value('early', time() < $job->with), with: time() + 2);
            dispatch($task)->delay(2);
        },
        ['early: false'],
    ),
    'delays as seconds, a date and an interval' => new Scenario(
        function () {
            dispatch(new Task('a'))->delay(600);
            dispatch(new Task('b'))->delay(now()->addMinutes(20));
            dispatch(new Task('c'))->delay(new DateInterval('PT30M'));
        },
        ['a job waits 10 minutes', 'a job waits 20 minutes', 'a job waits 30 minutes'],
    ),
    'a delay in the past' => new Scenario(
        fn () => dispatch(new Task('a'))->delay(now()->subHour()),
        ['ran a#1'],
    ),
    'what a job knows of itself' => new Scenario(
        function () {
            dispatch(new Task('a', function (Task $task) {
                $job = $task->job;
                Record::value('limits', [$job->maxTries(), $job->maxExceptions(), $job->backoff(), $job->timeout()]);
                Record::value('has ids', [(bool) $job->getJobId(), str($job->uuid())->isUuid()]);
                Record::value('payload', array_keys($job->payload()));
            }, tries: 4, maxExceptions: 2, backoff: [1, 2], timeout: 500));
        },
        ['limits: [4,2,"1,2",500]', 'has ids: [true,true]'],
    ),
    'an encrypted job' => new Scenario(
        function () {
            dispatch(new Encrypted('a', function (Task $job) {
                Record::value('readable', str_contains($job->job->getRawBody(), $job->with));
                $job->act('throw');
            }, tries: 2, with: 'a secret'));
        },
        ['readable: false', 'ran a#2', 'failed() a RuntimeException(boom)'],
    ),
    'a large payload that is not ASCII' => new Scenario(
        function () {
            $text = str_repeat("é\0😀\"", 40_000);
            dispatch(new Task('a', fn (Task $job) => Record::value('bytes', strlen($job->with)), with: $text));
        },
        ['bytes: 320000'],
    ),
    'a debounced job' => new Scenario(
        function () {
            dispatch(new Debounced('a'))->delay(0);
            dispatch(new Debounced('a'))->delay(0);
        },
        ['JobDebounced a#1*', 'ran a#1'],
        needs: DebounceFor::class,
    ),
];
