<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Patient;
use App\Compare\Jobs\Task;
use Illuminate\Contracts\Queue\Interruptible;
use Illuminate\Support\Facades\Queue;
use RuntimeException;

return [
    'an exception' => new Scenario(
        fn () => dispatch(new Task('a', 'throw')),
        ['failed() a RuntimeException(boom)', 'JobFailed a#1 *', 'JobExceptionOccurred a#1 *', 'log error: boom'],
    ),
    'an exception with a previous one' => new Scenario(
        fn () => dispatch(new Task('a', 'wrap')),
        ['failed record a on default: LogicException: inner, then RuntimeException: outer'],
    ),
    'an error of PHP' => new Scenario(
        fn () => dispatch(new Task('a', 'error')),
        ['failed() a DivisionByZeroError(*'],
    ),
    'a warning of PHP' => new Scenario(
        fn () => dispatch(new Task('a', 'warn')),
        ['failed() a ErrorException(careful)'],
    ),
    'release' => new Scenario(
        fn () => dispatch(new Task('a', 'release, work', tries: 2)),
        ['JobProcessed a#1 released', 'JobProcessed a#2 deleted'],
    ),
    'release with a delay' => new Scenario(
        function () {
            dispatch(new Task('a', fn (Task $job) => $job->release(now()->addMinutes(10)), tries: 2));
        },
        ['a job waits 10 minutes'],
    ),
    'release at the last try' => new Scenario(
        fn () => dispatch(new Task('a', 'release', tries: 2)),
        ['ran a#2', 'failed() a MaxAttemptsExceededException(*', 'JobFailed a#3 *'],
    ),
    'release and throw' => new Scenario(
        fn () => dispatch(new Task('a', 'release throw, work', tries: 2)),
        ['JobExceptionOccurred a#1 released *', 'JobProcessed a#2 deleted'],
    ),
    'release and throw at the last try' => new Scenario(
        fn () => dispatch(new Task('a', 'release throw')),
        ['failed() a RuntimeException(boom)', 'failed record a on default: RuntimeException: boom'],
    ),
    'release and fail' => new Scenario(
        fn () => dispatch(new Task('a', 'release fail, work', tries: 3)),
        ['ran a#2', 'failed record a on default: LogicException: given up'],
    ),
    'release and delete' => new Scenario(
        fn () => dispatch(new Task('a', 'release delete, work', tries: 2)),
        ['JobProcessed a#1 released deleted', 'ran a#2'],
    ),
    'delete' => new Scenario(
        fn () => dispatch(new Task('a', 'delete')),
        ['JobProcessed a#1 deleted'],
    ),
    'delete and throw' => new Scenario(
        fn () => dispatch(new Task('a', 'delete throw', tries: 2)),
        ['JobExceptionOccurred a#1 deleted *'],
    ),
    'delete and throw at the last try' => new Scenario(
        fn () => dispatch(new Task('a', 'delete throw')),
        ['JobExceptionOccurred a#1 failed deleted *'],
        differs: [Difference::RecordAfterDelete],
    ),
    'delete and release' => new Scenario(
        fn () => dispatch(new Task('a', 'delete release, work', tries: 2)),
        ['ran a#2'],
    ),
    'fail with tries left' => new Scenario(
        fn () => dispatch(new Task('a', 'fail', tries: 3)),
        ['JobFailed a#1 *', 'JobProcessed a#1 failed deleted', 'failed record a on default: LogicException: given up'],
    ),
    'fail with a text' => new Scenario(
        function () {
            dispatch(new Task('a', fn (Task $job) => $job->fail('no stock')));
        },
        ['failed() a ManuallyFailedException(no stock)'],
    ),
    'fail without a reason' => new Scenario(
        function () {
            dispatch(new Task('a', fn (Task $job) => $job->fail()));
        },
        ['failed() a no exception', 'failed record a on default: *ManuallyFailedException'],
    ),
    'fail twice and throw' => new Scenario(
        fn () => dispatch(new Task('a', 'fail fail throw', tries: 2)),
        ['failed() a LogicException(given up)', 'log error: boom'],
    ),
    'fail and release' => new Scenario(
        fn () => dispatch(new Task('a', 'fail release, work', tries: 2)),
        ['JobProcessed a#1 failed released deleted'],
    ),
    'marked as failed' => new Scenario(
        function () {
            dispatch(new Task('a', fn (Task $job) => $job->job->markAsFailed()));
        },
        ['JobProcessed a#1 failed deleted'],
        differs: [Difference::RecordAfterDelete],
    ),
    'failed() throws' => new Scenario(
        fn () => dispatch(new Task('a', 'error', whenFailed: 'throw')),
        ['JobFailed a#1 * DivisionByZeroError(*', 'log error: boom', 'failed record a *DivisionByZeroError*'],
    ),
    'a lost database connection' => new Scenario(
        function () {
            dispatch(new Task('a', fn () => throw new RuntimeException('MySQL server has gone away')));
        },
        ['JobFailed a#1 *', 'WorkerStopping 0*', 'boot'],
    ),
    'a class that is gone' => new Scenario(
        fn () => Queue::pushRaw(json_encode([
            'uuid' => (string) str()->uuid(),
            'displayName' => 'Gone',
            'job' => 'Illuminate\Queue\CallQueuedHandler@call',
            'data' => ['commandName' => Task::class, 'command' => 'O:4:"Gone":0:{}'],
        ])),
        ['JobFailed Gone#1 *'],
    ),
    'exit' => new Scenario(
        fn () => dispatch(new Task('a', 'exit, work', tries: 2)),
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'exit at the last try' => new Scenario(
        fn () => dispatch(new Task('a', 'exit')),
        ['ran a#1', 'boot', 'failed() a MaxAttemptsExceededException(*', 'failed record a *'],
    ),
    'exit after delete' => new Scenario(
        fn () => array_map(dispatch(...), [new Task('a', 'delete exit', tries: 2), new Task('b')]),
        ['ran a#1', 'boot', 'JobProcessed b#1 deleted'],
    ),
    'exit after fail' => new Scenario(
        fn () => dispatch(new Task('a', 'fail exit', tries: 2)),
        ['JobFailed a#1 *', 'boot', 'failed record a on default: LogicException: given up'],
    ),
    'exit in failed()' => new Scenario(
        fn () => dispatch(new Task('a', 'throw', whenFailed: 'exit-once')),
        ['failed() a RuntimeException(boom)', 'boot'],
        differs: [Difference::EndInFailed],
    ),
    'a fatal error' => new Scenario(
        fn () => dispatch(new Task('a', 'fatal, work', tries: 2)),
        ['log error: Cannot redeclare *', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'no memory left' => new Scenario(
        fn () => dispatch(new Task('a', 'exhaust, work', tries: 2)),
        ['log error: Allowed memory size *', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'a crash' => new Scenario(
        fn () => dispatch(new Task('a', 'crash, work', tries: 2)),
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'a crash at each try' => new Scenario(
        fn () => dispatch(new Task('a', 'crash', tries: 2)),
        ['ran a#2', 'boot', 'failed() a MaxAttemptsExceededException(*', 'failed record a *'],
    ),
    'a crash without $tries' => new Scenario(
        fn () => dispatch(new Task('a', 'crash')),
        ['ran a#1', 'boot', 'JobFailed a#2 *'],
    ),
    'crashes do not count for maxExceptions' => new Scenario(
        fn () => dispatch(new Task('a', 'crash, crash, work', tries: 3, maxExceptions: 1)),
        ['JobProcessed a#3 deleted'],
    ),
    'crashes before retryUntil' => new Scenario(
        fn () => dispatch(new Task('a', 'crash, crash, crash, work', retryUntil: now()->addHour())),
        ['ran a#3', 'boot'],
        differs: [Difference::MaxCrashes],
    ),
    'a crash with a backoff' => new Scenario(
        fn () => dispatch(new Task('a', 'crash, work', tries: 2, backoff: 600)),
        ['ran a#1', 'boot'],
        differs: [Difference::WaitAfterCrash],
    ),
    'a time-out' => new Scenario(
        fn () => dispatch(new Task('a', 'hang, work', tries: 2, timeout: Task::TIMEOUT)),
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'a time-out at the last try' => new Scenario(
        fn () => array_map(dispatch(...), [new Task('a', 'spin', tries: 1, timeout: Task::TIMEOUT), new Task('b')]),
        ['failed() a TimeoutExceededException(*', 'JobTimedOut a#1 *', 'boot', 'ran b#1', 'failed record a *'],
    ),
    'failOnTimeout' => new Scenario(
        fn () => dispatch(new Task('a', 'hang', tries: 3, timeout: Task::TIMEOUT, failOnTimeout: true)),
        ['ran a#1', 'failed() a TimeoutExceededException(*', 'failed record a *'],
    ),
    'a time-out counts for maxExceptions' => new Scenario(
        fn () => dispatch(new Task('a', 'throw, hang', tries: 5, maxExceptions: 2, timeout: Task::TIMEOUT)),
        ['ran a#2', 'failed() a TimeoutExceededException(*', 'failed record a *'],
    ),
    'a child process at a time-out' => new Scenario(
        function () {
            dispatch(new Task('a', function (Task $job) {
                if ($job->attempts() === 1) {
                    cache()->put('child', (int) exec('sleep 120 >/dev/null 2>&1 & echo $!'), 600);
                    sleep(600);
                }

                $runs = @file_get_contents('/proc/' . cache('child') . '/cmdline') && posix_kill(cache('child'), 9);
                Record::value('child', $runs ? 'runs' : 'has ended');
            }, tries: 2, timeout: Task::TIMEOUT));
        },
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
        differs: [Difference::Children],
    ),
    'stuck at a time-out' => new Scenario(
        function () {
            dispatch(new Task('a', function (Task $job) {
                // queue:work would wait for ever, so there the call returns soon after the time-out.
                $sockets = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
                stream_set_timeout($sockets[0], PHP_SAPI === 'frankenphp' ? 600 : Task::TIMEOUT + 1);
                if ($job->attempts() === 1) {
                    fread($sockets[0], 1);
                }
            }, tries: 2, timeout: Task::TIMEOUT));
        },
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
        differs: [Difference::Stuck],
    ),
    'the service is killed' => new Scenario(
        fn () => dispatch(new Task('a', 'kill hang, work', tries: 2)),
        ['ran a#1', 'boot', 'JobProcessed a#2 deleted'],
    ),
    'the service is stopped' => new Scenario(
        fn () => dispatch(new Patient('a')),
        ['interrupted by: 15', 'JobProcessed a#1 deleted', 'WorkerStopping 0*', 'boot'],
        needs: Interruptible::class,
    ),
];
