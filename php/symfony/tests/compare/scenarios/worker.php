<?php

use App\Order;
use App\Row;
use App\Stage;
use App\Task;

return [
    'full batches' => [
        fn (Stage $s) => $s->send(array_map(fn (int $i) => new Row("r$i"), range(1, 20)))->work(),
        ['batch of 10' => 2],
    ],
    'a partial batch' => [
        fn (Stage $s) => $s->send([new Row('a'), new Row('b'), new Row('c')])->work(),
        ['batch of 3' => 1],
    ],
    'a nack in a batch' => [
        fn (Stage $s) => $s->send([new Row('a'), new Row('b', ['throw']), new Row('c')])->work(),
        ['Handled async' => 2, 'left in failed b' => 1],
    ],
    // At its last message, for Symfony 7.4 leaves an earlier one unsettled on any transport.
    'a batch throws' => [
        fn (Stage $s) => $s->send([new Row('a'), new Row('b', ['no such step', 'ok'])])->work(),
        ['Retried async b' => 1, 'Handled async' => 2],
    ],
    'a batch among plain messages' => [
        fn (Stage $s) => $s->send([new Row('a'), new Task('b'), new Row('c'), new Task('d')])->work(),
        ['batch of 2' => 1, 'done' => 4],
    ],
    'a batch from two transports' => [
        fn (Stage $s) => $s->send(new Row('a'), ['async', 'low'])->work(),
        ['batch of 2' => 1],
    ],
    'services are reset' => [
        fn (Stage $s) => $s
            ->send([new Order('a', ['count, give up']), new Order('b', ['count']), new Order('c', ['count'])])
            ->work(),
        ['since reset 1' => 3],
    ],
    'rate_limiter' => [
        fn (Stage $s) => $s->send([new Task('a'), new Task('b'), new Task('c')], 'limited')->work(),
        ['rate limit of limited' => 1, 'done' => 3],
    ],
    'StopWorkerException' => [
        fn (Stage $s) => $s->send(new Order('a', ['stop', 'ok']))->work(),
        ['WorkerStopped' => 1, 'WorkerStarted' => 1],
    ],
    'a handler exits once' => [
        fn (Stage $s) => $s->send(new Order('a', ['exit', 'ok']))->work(),
        ['begin a' => 2, 'done a' => 1, 'Retried' => 0],
    ],
    'shouldHandle(false)' => [
        fn (Stage $s) => $s->send([new Order('unwanted'), new Order('b')])->work(left: 1),
        ['Received async unwanted' => 1, 'begin unwanted' => 0, 'done b' => 1],
    ],
    '--limit ends a batch' => [
        fn (Stage $s) => $s->send([new Row('a'), new Row('b'), new Row('c'), new Row('d')])->work(),
        ['batch of 3' => 1, 'WorkerStopped' => 1],
        'worker' => ['--limit=4'], // the gate is the first
    ],
    '--failure-limit' => [
        fn (Stage $s) => $s->send([new Order('a', ['give up']), new Order('b'), new Order('c')])->work(),
        ['WorkerStopped' => 1, 'done' => 2],
        'worker' => ['--failure-limit=1'],
    ],
    '--no-reset' => [
        fn (Stage $s) => $s->send([new Order('a', ['count']), new Order('b', ['count'])])->work(),
        ['since reset 2' => 1],
        'worker' => ['--no-reset'],
    ],
    'consuming the failure transport' => [
        fn (Stage $s) => $s
            ->send(new Order('a', ['give up', 'throw', 'ok']))
            ->work()
            ->send(new Order('b', ['throw']))
            ->work(),
        ['Handled failed a' => 1, 'Failed failed b' => 2, 'left in' => 0],
        'worker' => ['queues' => ['async', 'failed']],
    ],
];
