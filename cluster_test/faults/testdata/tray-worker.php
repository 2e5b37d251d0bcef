<?php

// A remote worker that writes a ledger. A payload says what its job does, and trayload_test.go reads the ledger.

declare(strict_types=1);

use Pogod\Client;
use Pogod\Job;
use Pogod\Remote\Tray;
use Pogod\Worker;

require __DIR__ . '/../../../php/src/autoload.php';

$ledger = fopen('ledger', 'a');
$hasOneTry = file_exists('one-try');

Worker::run(static function (Job $job) use ($ledger, $hasOneTry): void {
    if ($hasOneTry && $job->attempts > 1) { // as Laravel decides
        $job->fail('it has no try left');

        return;
    }

    $note = static fn (string $what) => fwrite($ledger, json_encode([
        'what' => $what, 'job' => $job->job, 'attempt' => $job->attempts, 'pid' => getmypid(),
        'at' => (int) (microtime(true) * 1e6), 'ahead' => (bool) Tray::ofProcess()?->isOpen(), // an orphan has none
    ]) . "\n");

    $note('began');
    [$verb, $object] = explode(' ', $job->payload);
    if ($verb === 'sleep') {
        usleep((int) $object);
    } elseif ($verb === 'push') {
        $answer = json_decode((new Client())->push($job->queue, 'sleep 0', ['unique_key' => $object]));
        $note($answer->code === 1 && !($answer->duplicate ?? false) ? 'pushed' : 'refused');
    } elseif ($verb === 'freeze') {
        exec('kill -STOP ' . explode(':', getenv('POGOD_WORKER_PULSE'))[2]);
        usleep((int) $object);
    }
    while ($verb === 'await' && !file_exists($object)) {
        usleep(10_000);
    }
    $note('ended');
}, 'tray');
