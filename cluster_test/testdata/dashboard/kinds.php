<?php

// Jobs that end in each state that has buttons. The payload is the kind of job, or else a reason to fail for.

declare(strict_types=1);

// What composer.json declares.
spl_autoload_register(static function (string $class): void {
    require dirname(__DIR__, 3) . '/php/src/' . str_replace('\\', '/', substr($class, strlen('Pogod\\'))) . '.php';
});

function order(Pogod\Job $job): void
{
    $job->waitFor('approved', 3600);
    $job->waitFor('paid', 3600);
}

function halfDone(Pogod\Job $job): void
{
    $job->step('reserve', fn () => 1);
    $job->fail('The second half has failed');
}

Pogod\Worker::run(fn (Pogod\Job $job) => match ($job->payload) {
    'done' => null,
    'order' => order($job),
    'nap' => $job->sleep('nap', 3600),
    'half done' => halfDone($job),
    'parent' => $job->all('parts', [new Pogod\Child($job->queue, 'A part is torn'), new Pogod\Child('idle1', '')]),
    default => $job->fail($job->payload),
});
