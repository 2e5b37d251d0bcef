<?php

// Runs one job of n steps on the Composer package, and makes a push after each. It answers with a list of microseconds:
// how long each step took, and then each push.

declare(strict_types=1);

// As composer.json declares it.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 4) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

function timed(callable $call): int
{
    $start = hrtime(true);
    $call();

    return intdiv(hrtime(true) - $start, 1000);
}

$text = str_repeat('x', 256);
pogo_queue_push('steps', $text);
$job = Pogod\Job::fromMessage(pogo_queue_reserve(['steps'], 60));

$steps = $pushes = [];
for ($n = 1; $n <= (int) $_GET['n']; $n++) {
    $steps[] = timed(fn (): string => $job->step("step $n", fn (): string => $text));
    $pushes[] = timed(fn (): string => pogo_queue_push('push', $text));
}
pogo_queue_ack($job->queue, $job->id);

header('Content-Type: application/json');
echo json_encode([...$steps, ...$pushes]);
