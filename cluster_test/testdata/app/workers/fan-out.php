<?php

// An archive has ten albums as its children, and each album 1,000 images. See faults/fanout_php_test.go.

declare(strict_types=1);

use Pogod\Child;
use Pogod\Job;

require dirname(__DIR__, 4) . '/php/src/autoload.php';

function note(string $record, mixed $value): void
{
    file_put_contents(getenv('RECORDS') . "/$record", json_encode($value) . "\n", FILE_APPEND);
}

function killFirstAttempt(Job $job): void
{
    if ($job->attempts === 1) {
        note('killed', $job->queue);
        posix_kill(getmypid(), 9);
    }
}

function archive(Job $job): void
{
    $album = fn (int $number): Child => new Child('albums', "$number", ['unique_key' => "album $number"]);
    note('results', $job->all('albums', array_map($album, range(0, 9))));
}

function album(Job $job, int $number): void
{
    $job->waitFor('go');
    $images = array_map(fn (int $i): Child => new Child('images', (string) (1000 * $number + $i)), range(1, 1000));

    // No handler gets between the push and the wait of all(), so this one pushes by itself.
    if ($number % 4 === 1) {
        pogo_queue_push_children($job->queue, $job->id, 'images', array_map(get_object_vars(...), $images));
        killFirstAttempt($job);
    }
    $job->result($job->all('images', $images));
    if ($number % 4 === 2) {
        killFirstAttempt($job);
    }
}

function image(Job $job, int $number): void
{
    $job->result($number);
    if ($number % 1000 === 500) {
        killFirstAttempt($job);
    }
}

Pogod\Worker::run(fn (Job $job): null => match ($job->queue) {
    'archives' => archive($job),
    'albums' => album($job, (int) $job->payload),
    'images' => image($job, (int) $job->payload),
});
