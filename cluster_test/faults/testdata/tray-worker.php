<?php

// A worker that writes a ledger into TRAY_DIR, whose name is that of its queue. A payload says what its job does, and
// trayload_test.go reads the ledger.

declare(strict_types=1);

use Pogod\Attempts\Outcome;
use Pogod\Client;
use Pogod\Job;
use Pogod\Native\ReservingSource;
use Pogod\Remote\Tray;
use Pogod\Worker;

$release = getenv('TRAY_RELEASE'); // the programs of the last one, which has no trays
$checkout = $release ? "$release/.." : __DIR__ . '/../../..';
require "$checkout/php/src/autoload.php";

$dir = getenv('TRAY_DIR');
$queue = basename($dir);
$ledger = fopen("$dir/ledger", 'a');
$hasOneTry = file_exists("$dir/one-try");
$entries = file_exists("$dir/entries") ? shmop_open((int) file_get_contents("$dir/entries"), 'w', 0, 0) : null;
$slot = $entries ? getmypid() * 32 % shmop_size($entries) : 0;

function isAhead(): bool
{
    static $hasNotes = false;
    if (!extension_loaded('pogo')) {
        return (bool) Tray::ofProcess()?->isOpen(); // an orphan has none
    }

    $files = $hasNotes ? [] : array_map(static fn (string $file) => (string) @readlink($file), glob('/proc/self/fd/*'));

    return $hasNotes = $hasNotes || preg_grep('/progress\.tray-|memfd:tray/', $files);
}

$handle = static function (Job $job) use ($dir, $ledger, $hasOneTry, $release, $entries, $slot): void {
    if ($entries && $job->attempts === 1) {
        shmop_write($entries, "$job->job\0", $slot);
    }
    if ($hasOneTry && $job->attempts > 1) { // as Laravel decides
        $job->fail('it has no try left');

        return;
    }

    $note = static fn (string $what) => fwrite($ledger, json_encode([
        'what' => $what, 'job' => $job->job, 'attempt' => $job->attempts, 'pid' => getmypid(),
        'at' => (int) (microtime(true) * 1e6), 'ahead' => $what === 'ended' && !$release && isAhead(),
    ]) . "\n");

    $note('began');
    [$verb, $object] = explode(' ', $job->payload);
    if ($verb === 'sleep' && $object !== '0') {
        usleep((int) $object);
    } elseif ($verb === 'push') {
        $answer = json_decode((new Client())->push($job->queue, 'sleep 0', ['unique_key' => $object]));
        $holderHasEnded = str_contains(file_get_contents("$dir/ledger"), "\"ended\",\"job\":\"$answer->id\"");
        $note(isset($answer->duplicate) ? ($holderHasEnded ? 'refused' : 'early') : 'pushed');
    } elseif ($verb === 'freeze') {
        exec("kill -STOP $object");
        usleep(150_000);
    }
    while ($verb === 'await' && !file_exists("$dir/$object")) {
        usleep(10_000);
    }
    $note('ended');
};

if ($queue !== 'tray-loop') {
    Worker::run($handle, $queue);

    return;
}

for ($source = new ReservingSource(true);;) {
    if ($taken = $source->take($queue)) {
        $handle(new Job($taken->id, $queue, $taken->payload, $taken->attempts, $taken->job));
        $taken->attempt->end(Outcome::done());
    } elseif ($release) {
        usleep(1000);
    } else {
        $source->await([$queue], 1.0);
    }
}
