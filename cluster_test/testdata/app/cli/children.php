<?php

// Calls the functions for children on jobs from pogo_queue_reserve. It prints "ok", or throws.

declare(strict_types=1);

require __DIR__ . '/checks.php';

pogo_queue_push_with('albums', 'album', ['max_attempts' => 1]);
$job = take('albums');
$push = fn (array $children): string => pogo_queue_push_children('albums', $job->id, 'resize', $children);
$good = ['queue' => 'images', 'payload' => 'image'];

// A refusal changes nothing.
answers(['code' => 7], pogo_queue_join('albums', $job->id, 'resize'));
answers(['code' => 6], $push([$good, ['queue' => 'nowhere'] + $good]));
answers(['code' => 3], $push(array_fill(0, 1001, $good)));
answers(['code' => 5, 'not_held' => true], pogo_queue_children('albums', 'nonsense', 'resize'));
refused(ValueError::class, '256 bytes of UTF-8', fn () => $push(["\xff" => $good]));
refused(ValueError::class, '256 bytes of UTF-8', fn () => $push([str_repeat('k', 257) => $good]));
refused(ValueError::class, 'must be one job', fn () => $push([['queue' => 'images', 'payloads' => ['a', 'b']]]));
refused(ValueError::class, 'must be one job', fn () => $push([['queue' => 'images', 'payloads' => []]]));
refused(ValueError::class, 'entry 1', fn () => $push([$good, 'image']));
refused(ValueError::class, '1 to 256 bytes', fn () => pogo_queue_children('albums', $job->id, ''));
refused(ValueError::class, 'ten years', fn () => pogo_queue_join('albums', $job->id, 'resize', -1));
answers(['stage' => 'new'], pogo_queue_children('albums', $job->id, 'resize'));
same([], payloads('images'));

// Only the first call pushes.
answers(['stage' => 'open', 'total' => 3], $push([-1 => $good, '' => $good, "a\0b" => $good]));
answers(['stage' => 'open', 'total' => 3], $push([$good]));
answers(['suspended' => true], pogo_queue_join('albums', $job->id, 'resize'));
answers(['code' => 5, 'not_held' => true], $push([$good]));

// One batch settles them all, and wakes the parent.
$batch = json_decode(pogo_queue_reserve_many(['images'], 10, 60), true);
same([true, true, true], array_column($batch, 'child'));
pogo_queue_report('images', $batch[0]['id'], ['result' => '[1.0]']);
pogo_queue_settle_many([$batch[0] + ['ack' => true], $batch[1] + ['fail' => 'torn'], $batch[2] + ['ack' => true]]);

$job = take('albums');
$outcomes = answers(['stage' => 'ended'], pogo_queue_children('albums', $job->id, 'resize'))['outcomes'];
same([-1 => 'completed', '' => 'failed', "a\0b" => 'completed'], array_column($outcomes, 'state', 'key'));
same([1, '[1.0]', 'torn'], [$job->attempts, $outcomes[0]['result'], $outcomes[1]['reason']]);

// A time-out.
pogo_queue_push_children('albums', $job->id, 'late', [$good]);
answers(['suspended' => true], pogo_queue_join('albums', $job->id, 'late', 0));
answers(['stage' => 'ended', 'timed_out' => true], pogo_queue_children('albums', take('albums')->id, 'late'));

echo 'ok';
