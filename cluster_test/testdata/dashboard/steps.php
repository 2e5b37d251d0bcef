<?php

// A job with steps. Its payload has a "name" for its first step and its signal. It may ask for "more" steps and a
// large result, or to "fail" in a step after them.

declare(strict_types=1);

// What composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 3) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

Pogod\Worker::run(function (Pogod\Job $job): void {
    $plan = json_decode($job->payload, true, 512, JSON_THROW_ON_ERROR);
    $job->step("{$plan['name']}first", fn () => [$plan['name'] => $plan['name'], 'password' => 'not for all eyes']);
    $job->step('receipts', function (): string {
        pogo_queue_push_many('receipts', array_fill(0, 22, '{}'));

        return 'sent';
    });

    for ($n = 1; $n <= ($plan['more'] ?? 0); $n++) {
        $job->step("page $n", fn () => $n === 1 ? str_repeat('x', 1_000_000) : $n);
    }
    if (isset($plan['fail'])) {
        // The message is longer than what the history keeps of an output.
        $job->step('label', fn () => throw new RuntimeException(str_pad($plan['fail'], 1100, ' !')));
    }

    $job->waitFor($plan['name']);
    $job->sleep('nap', 3600);
});
