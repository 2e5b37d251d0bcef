<?php

// Pushes the jobs that were left in the outbox. pogod runs it: see [[worker]] in pogod.toml.

declare(strict_types=1);

require __DIR__ . '/vendor/autoload.php';

Pogod\Laravel\Outbox\SweeperWorker::run(__DIR__);
