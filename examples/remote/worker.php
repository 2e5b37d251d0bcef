<?php

declare(strict_types=1);

// An application has the Composer package pogod/pogod, and requires vendor/autoload.php instead.
require __DIR__ . '/../../php/src/autoload.php';

Pogod\Worker::run(function (Pogod\Job $job): void {
    echo "Hello, $job->payload\n";
}, queues: ['default']);
