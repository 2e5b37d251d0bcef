<?php

// A worker with the loop of a framework. A job's payload says what it does.

declare(strict_types=1);

$job = null;
$heard = false;
$note = static function (string $what, mixed $result = null) use (&$job): void {
    $line = json_encode(['job' => $job['job'], 'what' => $what, 'result' => $result]);
    file_put_contents(getenv('E2E_RECORD') . '/q.jsonl', "$line\n", FILE_APPEND | LOCK_EX);
};
$refusal = static function (callable $function, mixed $argument): string {
    try {
        return json_encode($function($argument));
    } catch (Throwable $e) {
        return $e::class;
    }
};

pogo_worker_on_signal(static function (string $signal) use (&$job, &$heard, $note): void {
    $heard = true;
    $job && $note('signal', $signal);
});

while (($job = json_decode(pogo_worker_wait(0.05), true)) !== false) {
    if ($job === null) {
        continue;
    }

    $declined = getenv('E2E_RECORD') . "/{$job['job']}.declined";
    if (str_starts_with($job['payload'], 'decline') && !file_exists($declined)) {
        touch($declined);
        $job['payload'] === 'decline by exit' ? exit : pogo_worker_sleep(0.01);
        continue;
    }

    frankenphp_handle_request(static function () use ($job, &$heard, $note, $refusal): void {
        $note('start');
        if ($job['payload'] === 'misuse') {
            $note('refused', implode(' ', [
                $refusal(pogo_worker_wait(...), -1),
                $refusal(pogo_worker_sleep(...), NAN),
                $refusal(pogo_worker_revision(...), str_repeat('x', 257)),
            ]));
        } elseif ($job['payload'] === 'sleep beyond the time limit') {
            set_time_limit(1);
            usleep(1_300_000);
        }
        while ($job['payload'] === 'sleep' && !$heard) {
            sleep(1);
        }

        pogo_queue_ack($job['queue'], $job['id']);
        $note('done', $job['attempts']);
    });
}
