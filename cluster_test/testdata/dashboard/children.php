<?php

// A job with 14 children, of which two fail the first time. Its payload has a "text" for their keys and reasons.
// With "waits" it has one more child, which no worker takes.

declare(strict_types=1);

// What composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 3) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

Pogod\Worker::run(function (Pogod\Job $job): void {
    if ($job->queue === 'images') {
        if ($job->payload !== 'good' && json_decode(pogo_kv_increment($job->payload))->count === 1) {
            $job->fail($job->payload);
        }
        return;
    }

    $plan = json_decode($job->payload, true, 512, JSON_THROW_ON_ERROR);
    try {
        $job->tryStep('fetch', fn (): never => throw new RuntimeException("No cover {$plan['text']}"), 2, 0.01);
    } catch (Pogod\Steps\StepFailed) {
        // An album needs no cover.
    }

    $job->all('resize', function () use ($job, $plan): Generator {
        foreach (range(1, 12) as $n) {
            yield "$n.jpg" => new Pogod\Child('images', 'good');
        }
        yield $plan['text'] => new Pogod\Child('images', "Torn in $job->job {$plan['text']}");
        yield str_repeat('long', 60) => new Pogod\Child('images', str_repeat('Torn', 30) . $job->job);
        if (isset($plan['waits'])) {
            yield 'film' => new Pogod\Child('films', '');
        }
    });
});
