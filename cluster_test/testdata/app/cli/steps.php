<?php

// Calls the functions for steps on jobs from pogo_queue_reserve. It prints "ok", or throws.

declare(strict_types=1);

require __DIR__ . '/checks.php';

const LONG = 3600;

/** @return array<string, ?string> */
function kept(stdClass $job): array
{
    return array_column(json_decode(pogo_queue_steps($job->queue, $job->id), true)['steps'], 'result', 'name');
}

// A step with every kind of push.
$id = json_decode(pogo_queue_push_with('orders', 'order', ['unique_key' => 'order:1', 'max_attempts' => 1]))->id;
$job = take('orders');
$pushes = pogo_queue_collect(function (): void {
    answers(['ok' => true, 'id' => '', 'collected' => true], pogo_queue_push('mail', 'a'));
    pogo_queue_push('mail', 'later', LONG);
    pogo_queue_push_with('mail', 'b', ['tags' => ['t']]);
    answers(['ids' => ['', '']], pogo_queue_push_many('mail', ['c', 'd'], ['each' => [['name' => 'C'], []]]));
    same(1, pogo_queue('e'));
    same(7, pogo_queue_uncollected(fn () => pogo_queue_push('mail', 'at once') ? 7 : 0));
    refused(Error::class, 'runs already', fn () => pogo_queue_collect(fn () => null));
});
same(['at once'], payloads('mail'));

answers(['ok' => true, 'result' => '{"n":1.0}'], pogo_queue_step('orders', $job->id, 'one', '{"n":1.0}', $pushes));
answers(['result' => '{"n":1.0}', 'duplicate' => true], pogo_queue_step('orders', $job->id, 'one', '2', $pushes));
same([['at once', 'a', 'b', 'c', 'd'], ['later'], ['e']], [
    payloads('mail'), payloads('mail', 'delayed'), payloads('default'),
]);
same($id, json_decode(pogo_queue_list('default', 'ready'))->jobs[0]->origin->id);

// What is thrown drops the pushes, and ends the collection.
refused(LogicException::class, 'no', fn () => pogo_queue_collect(function (): void {
    pogo_queue_push('small', 'dropped');
    throw new LogicException('no');
}));
answers(['ok' => true, 'collected' => null], pogo_queue_push('small', 'fills it'));

// A fiber that is suspended within a collection takes no pushes of other code, which nobody might keep.
$collect = fn (string $payload): array => array_column(pogo_queue_collect(function () use ($payload): void {
    Fiber::suspend();
    (new Fiber(fn () => pogo_queue_push('mail', $payload)))->start();
}), 'payload');
[$first, $second, $abandoned] = [new Fiber($collect), new Fiber($collect), new Fiber($collect)];
$first->start('first');
answers(['ok' => true, 'collected' => null], pogo_queue_push('mail', 'of other code'));
$second->start('second');
$abandoned->start('abandoned');
$aside = new Fiber(fn () => pogo_queue_uncollected(fn () => Fiber::suspend()));

$pushes = pogo_queue_collect(function () use ($first, $second, $aside, &$abandoned): void {
    $abandoned = null;
    $aside->start();
    $first->resume();
    $second->resume();
    pogo_queue_push('mail', 'third');
});
same([['first'], ['second'], ['third']], [$first->getReturn(), $second->getReturn(), array_column($pushes, 'payload')]);

// A refusal names the step, and changes nothing.
$step = fn (string $result, array ...$pushes): string => pogo_queue_step('orders', $job->id, 'two', $result, $pushes);
$good = ['queue' => 'default', 'payload' => 'never'];
$full = answers(['code' => 0], $step('1', $good, ['queue' => 'small', 'payload' => 'x']));
same('step "two": its push to "small": the queue is full', $full['message']);
answers(['code' => 6], $step('1', $good, ['queue' => 'no/such', 'payload' => 'x']));
answers(['code' => 3], $step(json_encode(str_repeat('x', 1 << 20))));
answers(['code' => 3], $step(json_encode(str_repeat('x', (1 << 20) - 10))));
answers(['code' => 3], $step('1', ...array_fill(0, 1001, $good)));
refused(ValueError::class, 'must be JSON', fn () => $step('{'));
refused(ValueError::class, 'PHP can decode', fn () => $step('"\ud83d"'));
refused(ValueError::class, 'PHP can decode', fn () => $step(str_repeat('[', 513) . str_repeat(']', 513)));
refused(ValueError::class, 'unknown option', fn () => $step('1', $good + ['options' => ['nope' => 1]]));
refused(ValueError::class, 'not UTF-8', fn () => $step('1', ['payload' => "\xff"] + $good));
refused(ValueError::class, 'entry 1 must have no keys but', fn () => $step('1', $good, $good + ['delay' => 5]));
refused(ValueError::class, 'entry 0 must have either', fn () => $step('1', $good + ['payloads' => ['x']]));
refused(ValueError::class, '1 to 256 bytes', fn () => pogo_queue_step('orders', $job->id, ''));
refused(ValueError::class, 'ten years', fn () => pogo_queue_sleep('orders', $job->id, 'nap', -1));
same([['one' => '{"n":1.0}'], ['e']], [kept($job), payloads('default')]);

// A sleep ends the delivery, and spends no attempt.
answers(['suspended' => true], pogo_queue_sleep('orders', $job->id, 'nap', 0.02));
answers(['code' => 5, 'not_held' => true], $step('1'));
$job = take('orders');
same([$id, 1], [$job->job, $job->attempts]);
answers(['suspended' => false], pogo_queue_sleep('orders', $job->id, 'nap', LONG));

// Signals: early, awaited, and late.
answers(['id' => $id, 'woken' => false], pogo_queue_signal('orders', $id, 'early', 'null'));
answers(['duplicate' => true], pogo_queue_signal('orders', $id, 'early', '2'));
answers(['suspended' => false, 'result' => 'true'], pogo_queue_wait_for('orders', $job->id, 'early'));

answers(['suspended' => true], pogo_queue_wait_for('orders', $job->id, 'paid'));
$awaits = json_decode(pogo_queue_list('orders', 'delayed'), true)['jobs'][0]['awaits'];
same(['kind' => 'signal', 'name' => 'paid'], $awaits);
answers(['id' => $id, 'woken' => true], pogo_queue_signal_key('orders', 'order:1', 'paid', '[5]'));
$job = take('orders');
answers(['suspended' => false, 'result' => '[5]'], pogo_queue_wait_for('orders', $job->id, 'paid'));

answers(['suspended' => true], pogo_queue_wait_for('orders', $job->id, 'late', 0));
$job = take('orders');
answers(['code' => 7], pogo_queue_signal('orders', $id, 'late'));
answers(['suspended' => false, 'result' => null], pogo_queue_wait_for('orders', $job->id, 'late'));

// A retry keeps all of it, and a restart only the signals.
$all = kept($job);
same(1, pogo_queue_fail('orders', $job->id));
answers(['id' => $id, 'duplicate' => true], pogo_queue_signal_key('orders', 'order:1', 'paid'));
answers(['ok' => true], pogo_queue_retry_failed('orders', $id));
$job = take('orders');
same($all, kept($job));

answers(['id' => $job->job], pogo_queue_signal('orders', $id, 'to the old id'));
same(1, pogo_queue_fail('orders', $job->id));
answers(['ok' => true], pogo_queue_restart_failed('orders', $job->job));
$job = take('orders');
same(['early' => 'true', 'paid' => '[5]', 'to the old id' => 'true'], kept($job));

// A job that goes on for this one takes its key.
$heir = ['queue' => 'orders', 'payload' => 'heir', 'options' => ['unique_key' => 'order:1']];
answers(['ok' => true], pogo_queue_step('orders', $job->id, 'go on', 'null', [$heir, $heir]));
$pushed = json_decode(pogo_queue_steps('orders', $job->id), true)['steps'][3]['pushed'];
same([['heir'], [null, true]], [payloads('orders'), array_map(fn ($job) => $job['duplicate'] ?? null, $pushed)]);

same(1, pogo_queue_ack('orders', $job->id));
answers(['id' => $pushed[0]['id']], pogo_queue_signal_key('orders', 'order:1', 'paid'));
answers(['code' => 5, 'gone' => true], pogo_queue_signal('orders', $id, 'after the end'));

echo 'ok';
