<?php

// Runs the scheduled tasks that are due. pogod calls it each minute: see [[schedule]] in pogod.toml.

require __DIR__ . '/vendor/autoload.php';

Pogod\Laravel\Scheduler::run(__DIR__);
