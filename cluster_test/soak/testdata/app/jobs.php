<?php

declare(strict_types=1);

use Pogod\Child;
use Pogod\Job;
use Pogod\Worker;

require __DIR__ . '/../../../../php/src/autoload.php';

function accepted(string $json): stdClass
{
    $answer = json_decode($json, flags: JSON_THROW_ON_ERROR);

    return $answer->ok ? $answer : throw new RuntimeException($json);
}

function outbox(string $call, array $arguments = []): string
{
    return pogo_outbox($call, ['outbox' => 'shop'] + $arguments);
}

function sweep(): void
{
    accepted(outbox('sweep', ['sweeper' => 'job', 'waiting' => 0]));
    $old = accepted(outbox('receipts', ['older_than' => 10]));
    if ($old->keys !== []) {
        accepted(outbox('forget', ['up_to' => $old->up_to]));
    }
}

function pushRow(string $number): void
{
    $row = ['keys' => ["row$number"], 'pushes' => [['queue' => 'children', 'payload' => '0 child 0 ']]];
    accepted(outbox('push', $row + ['round' => accepted(outbox('look'))->round]));
}

function runSteps(Job $job, string $number): void
{
    $job->step("charge $number", fn () => ['receipt' => $number]);
    $job->sleep('rest', 1);
    accepted(pogo_queue_signal($job->queue, $job->job, "paid $number"));
    $job->waitFor("paid $number", 10);
    $job->waitFor('never', 1);
}

function useKeys(string $number): void
{
    accepted(pogo_lock_acquire("order:$number", 'job', 30, ['tied' => true, 'wait' => 30]));
    accepted(pogo_kv_increment("visits:$number", 1, 20));

    // Idempotency keys last a day, so the queue soon refuses them.
    pogo_queue_push_with('children', '0 child 0 ', ['idempotency_key' => $number]);
}

function publish(string $number): void
{
    $now = intdiv(time(), 5);
    $channels = ["presence-room-$now", "cache-price-$now", "cache-order-$number"];
    $code = pogo_websocket_publish_with('shop', $channels, 'changed', json_encode(str_repeat('x', 4000)), []);
    $code === 0 || throw new RuntimeException("the event got the code $code");
}

function report(Job $job, string $number): void
{
    $job->progress(1, 2, "order $number");
    $job->log("order $number");
    $job->result(['order' => $number]);
}

$runs = fopen(getenv('SOAK_HOME') . '/runs', 'a');

Worker::run(function (Job $job) use ($runs): void {
    [$number, $kind, $size, $padding] = explode(' ', $job->payload, 4);
    strspn($padding, 'x') === (int) $size || throw new RuntimeException('the payload has changed');
    if ($kind === 'retry' && $job->attempts === 1) {
        $job->release(1);

        return;
    }

    $child = new Child('children', '0 child 0 ', ['name' => "Child$number"]);
    match ($kind) {
        'plain', 'retry', 'child' => null,
        'report' => report($job, $number),
        'fail' => $job->fail("order $number is wrong"),
        'steps' => runSteps($job, $number),
        'children' => $job->all("parts of $number", [$child, $child]),
        'lock' => useKeys($number),
        'event' => publish($number),
        'task' => pogo_await(pogo_dispatch("Task$number", ['padding' => $padding]), 30),
        'outbox' => pushRow($number),
        'sweep' => sweep(),
    };

    if ($job->queue !== 'children') {
        fwrite($runs, "$number\n");
    }
});
