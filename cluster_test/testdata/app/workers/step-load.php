<?php

// The handler of faults/stephandler_test.go, on the Composer package. It appends to the record of that load.

declare(strict_types=1);

// This is what composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 4) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

Pogod\Worker::run(function (Pogod\Job $job): void {
    $plan = json_decode($job->payload, true, flags: JSON_THROW_ON_ERROR);
    $lease = (int) explode(':', $job->id)[1];

    $note = static function (string $what, array $more = []) use ($job, $plan, $lease): void {
        $event = ['What' => $what, 'Job' => $plan['Number'], 'ID' => $job->job, 'Lease' => $lease] + $more;
        file_put_contents(getenv('RECORD'), json_encode($event) . "\n", FILE_APPEND);
    };

    $work = static function (int $step) use ($job, $plan, $lease, $note): int {
        pogo_queue_push('children', json_encode(['Job' => $plan['Number'], 'Step' => $step, 'Value' => $lease]));
        if ($step === $plan['StallsAt'] && $job->attempts === 1) {
            sleep(2); // past its time-out
        }

        $luck = crc32("$lease $step") % 100;
        if ($luck < 2) { // the handler goes on, with a lease that is gone
            pogo_queue_fail($job->queue, $job->id, 'on purpose');
        }
        $note('ran', ['Step' => $step]);

        return $luck < 96 ? $lease : throw new RuntimeException('on purpose');
    };

    $step = static function (int $step) use ($job, $note, $work): void {
        $note('passed', ['Step' => $step, 'Value' => $job->step("$step", fn (): int => $work($step))]);
    };

    $note('began', ['Attempts' => $job->attempts, 'Lost' => -1]);
    $step(1);
    $step(2);
    $job->sleep('nap', $plan['Sleep']);
    $step(3);
    $note('waited', ['Value' => $job->waitFor('paid', $plan['Timeout']) ?? 0]);
    $step(4);
    $step(5);
    $note('done');
});
