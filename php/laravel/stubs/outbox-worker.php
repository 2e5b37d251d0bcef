<?php

// Pushes the jobs that were left in the outbox. pogod runs it: see [[worker]] in pogod.toml.

require __DIR__ . '/vendor/autoload.php';

Pogod\Laravel\Outbox\SweeperWorker::run(__DIR__);
