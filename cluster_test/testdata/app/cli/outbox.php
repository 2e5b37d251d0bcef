<?php

// Calls pogo_queue_push_each, pogo_outbox and pogo_queue_collecting. It prints "ok", or throws.

declare(strict_types=1);

require __DIR__ . '/checks.php';

/** @param array<string, mixed> $options */
function push(string $queue, string $payload, array $options = []): array
{
    return compact('queue', 'payload', 'options');
}

/** @param array<string, array<string, mixed>> $rows pushes by their keys */
function pushRows(int $round, array $rows): string
{
    return pogo_outbox('push', [
        'outbox' => 'shop', 'round' => $round, 'keys' => array_keys($rows), 'pushes' => array_values($rows),
    ]);
}

// A refused push holds back no other.
$results = answers(['ok' => false, 'code' => 0], pogo_queue_push_each([
    ['queue' => 'small', 'payload' => "fills it \"é\0"],
    push('small', 'no room'),
    push('mail', 'a', ['unique_key' => 'u']),
    push('nowhere', 'x'),
    push('mail', 'x', ['colour' => 'red']),
    push('mail', 'x', ['unique_key' => 'u']),
    push('mail', 'later', ['delay' => 3600]),
]))['results'];
same([1, 0, 1, 6, 5, 1, 1], array_column($results, 'code'));
same([true, true, $results[2]['id']], [$results[4]['invalid'], $results[5]['duplicate'], $results[5]['id']]);
same([["fills it \"é\0"], ['a'], ['later']], [payloads('small'), payloads('mail'), payloads('mail', 'delayed')]);
same('outbox.php', basename(json_decode(pogo_queue_list('mail', 'ready'))->jobs[0]->origin->name));

// A wrong call pushes nothing.
$good = push('mail', 'x');
answers(['ok' => true, 'results' => []], pogo_queue_push_each([]));
answers(['code' => 3, 'results' => null], pogo_queue_push_each(array_fill(0, 1001, $good)));
refused(ValueError::class, 'must be a list', fn () => pogo_queue_push_each(['first' => $good]));
refused(ValueError::class, 'entry 1 must have', fn () => pogo_queue_push_each([$good, ['queue' => 'mail']]));
$two = ['queue' => 'mail', 'payloads' => ['x', 'y']];
refused(ValueError::class, 'push 1 must have one payload', fn () => pogo_queue_push_each([$good, $two]));
same(true, answers(['code' => 5], pogo_queue_push_each([push('mail', "\xff")]))['results'][0]['invalid']);
refused(ValueError::class, 'unknown call', fn () => pogo_outbox('empty', ['outbox' => 'shop']));
refused(ValueError::class, 'the name of an outbox', fn () => pogo_outbox('look', ['outbox' => '']));
refused(ValueError::class, 'cannot be sent', fn () => pogo_outbox('receipts', ['older_than' => NAN]));
same(['a'], payloads('mail'));

// A row is pushed once, also after its receipt has gone.
$shop = ['outbox' => 'shop'];
$checked = answers([], pogo_outbox('check', ['pushes' => [push('small', 'x'), push('nowhere', 'x')]]));
same([1, 6], array_column($checked['results'], 'code'));
answers(['round' => 0, 'sweeper' => ''], pogo_outbox('look', $shop));
$rows = ['k1' => push('rows', 'one'), 'k2' => push('rows', 'two')];
same(answers(['ok' => true], pushRows(0, $rows)), answers([], pushRows(0, $rows)));
answers(['leased' => true], pogo_outbox('sweep', $shop + ['sweeper' => 'me', 'waiting' => 2, 'oldest' => 0.5]));
$old = answers(['keys' => ['k1', 'k2'], 'more' => false], pogo_outbox('receipts', $shop + ['older_than' => 0]));
answers(['count' => 2], pogo_outbox('forget', $shop + ['up_to' => $old['up_to']]));
answers(['code' => 7], pushRows(0, $rows));
answers(['round' => 1], pogo_outbox('look', $shop));
same(['one', 'two'], payloads('rows'));

// A step gets the pushes of pogo_queue_push_each in their place, but no row: its transaction has committed.
pogo_queue_push('orders', 'order');
$job = take('orders');
same(false, pogo_queue_collecting());
$pushes = pogo_queue_collect(function (): void {
    same([true, false], [pogo_queue_collecting(), pogo_queue_uncollected(pogo_queue_collecting(...))]);
    pogo_queue_push('mail', 'b');
    $each = [['queue' => 'mail', 'payload' => 'c'], push('mail', 'd', ['tags' => ['t']]), push('rows', 'of a step')];
    $said = answers(['ok' => true, 'collected' => true], pogo_queue_push_each($each));
    same(['', '', ''], array_column($said['results'], 'id'));
    answers(['results' => []], pogo_queue_push_each([]));
    pogo_queue_push('mail', 'e');
    answers(['ok' => true, 'collected' => null], pushRows(1, ['k3' => push('rows', 'three')]));
});
same([false, ['a'], ['one', 'two', 'three']], [pogo_queue_collecting(), payloads('mail'), payloads('rows')]);

answers(['ok' => true], pogo_queue_step('orders', $job->id, 'one', '1', $pushes));
answers(['duplicate' => true], pogo_queue_step('orders', $job->id, 'one', '1', $pushes));
same([['a', 'b', 'c', 'd', 'e'], ['one', 'two', 'three', 'of a step']], [payloads('mail'), payloads('rows')]);

// A wrong entry that was collected is refused by its step at the latest.
foreach ([7, ['queue' => 'mail'], ['queue' => 'mail', 'payload' => 7]] as $wrong) {
    refused(ValueError::class, '', function () use ($job, $good, $wrong): void {
        $pushes = pogo_queue_collect(fn () => pogo_queue_push_each([$good, $wrong]));
        pogo_queue_step('orders', $job->id, 'two', '1', $pushes);
    });
}
same(5, count(payloads('mail')));

echo 'ok';
