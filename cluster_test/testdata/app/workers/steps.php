<?php

// A worker on the Composer package, whose job has steps. It notes each step that runs. The payload may ask for trouble.

declare(strict_types=1);

// As composer.json declares it.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 4) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

function note(Pogod\Job $job, string $what): string
{
    $line = json_encode(['job' => $job->job, 'what' => $what, 'attempts' => $job->attempts]);
    file_put_contents(getenv('E2E_RECORD') . "/$job->queue.jsonl", "$line\n", FILE_APPEND | LOCK_EX);

    return $what;
}

Pogod\Worker::run(function (Pogod\Job $job): void {
    if ($job->payload === 'endless') {
        for ($n = 1;; $n++) {
            $job->step("step $n", fn () => $n > 1000 ? note($job, 'one too many') : $n);
        }
    }

    $charge = $job->step('charge', fn () => (object) ['id' => note($job, 'charge')]);
    $job->step('receipt', function () use ($job, $charge): void {
        note($job, 'receipt');
        pogo_queue_push('receipts', "for {$charge['id']}");
        if ($job->attempts === 1 && $job->payload === 'crash') {
            exec('kill -9 ' . getmypid());
        }
    });

    try {
        $job->sleep('nap', 0.01);
    } catch (Throwable) {
        try {
            $job->step('after the catch', fn () => note($job, 'harm'));
        } catch (Throwable) {
            return;
        }
    }
    note($job, 'delivered ' . json_encode($job->waitFor('delivered')));
});
