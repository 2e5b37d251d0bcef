<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Task;
use Illuminate\Contracts\Queue\Queue as Connection;
use Illuminate\Queue\Events\JobPopped;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Queue\Events\WorkerStopping;
use Illuminate\Queue\Worker;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\Queue;

// Tracers hook methods by their names, in subclasses too. Each call of such a method is a span.
return [
    'a time-out passes through kill()' => new Scenario(
        function () {
            dispatch(new Task('a', function (Task $job) {
                Event::listen(WorkerStopping::class, fn () => Record::calls(Worker::class, 'kill'));
                $job->act('hang');
            }, tries: 1, timeout: Task::TIMEOUT));
        },
        ['JobTimedOut a#1 *', 'within: kill', 'WorkerStopping 1*', 'boot', 'failed record a *'],
    ),
    'a job is taken in one call, from its connection' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                Event::listen(function (JobPopped $event) {
                    if ($event->job?->resolveName() === 'traced') {
                        $call = collect(debug_backtrace())->firstWhere('function', 'getNextJob');
                        Record::calls(Worker::class, 'getNextJob');
                        Record::value('from the connection', $call['args'][0] === Queue::connection());
                    }
                });
            }));
            dispatch(new Task('traced', fn () => Record::calls(Worker::class, 'process')));
        },
        ['within: getNextJob', 'from the connection: true', 'within: process'],
    ),
    'a job that calls pop() gets another job' => new Scenario(
        function () {
            dispatch(new Task('a', function () {
                Queue::pushOn('aside', new Task('b'));
                Record::value('popped', tap(Queue::pop('aside'))->delete()->resolveName());
            }));
        },
        ['popped: b'],
    ),
    'a job is pushed in one call' => new Scenario(
        function () {
            $isOn = true;
            Event::listen(JobQueued::class, function () use (&$isOn) {
                $isOn && Record::calls(Connection::class, 'push', 'later');
            });
            Queue::push(new Task('a'));
            Queue::later(0, new Task('b'));
            $isOn = false;
        },
        ['within: push', 'within: later'],
    ),
];
